package preview

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// unchangedSinceUpgrade returns the keys of the objects that an earlier version of the provider has
// applied from the same manifests, and that have not drifted. This version may mask other fields of
// them. That changes the state, but begins no revision and runs no Job again.
func (p Preview) unchangedSinceUpgrade() map[string]bool {
	if p.Baseline.IsCreate() || p.Baseline.LacksRecord() {
		return nil
	}

	// MigratedFrom is the format of the record at the last apply, if that was an older one.
	appliedByEarlierVersion := p.Baseline.Record.MigratedFrom != 0
	if !appliedByEarlierVersion || p.Component.Stopped {
		return nil
	}

	unchanged := map[string]bool{}
	recorded := p.Baseline.Record.Keys()
	stamper := p.Stamper()
	for _, want := range p.Desired.Rendered.Wants {
		if p.isAsApplied(want, recorded[want.Key], stamper) {
			unchanged[want.Key] = true
		}
	}
	return unchanged
}

// PriorManifestDigests returns the digests of the recorded revision, as this version of the provider
// would have computed them.
func (p Preview) PriorManifestDigests() map[string]string {
	digests := maps.Clone(p.Baseline.Prior.Private.ManifestDigests)
	for key := range p.unchangedSinceUpgrade() {
		// The digest is that of the state's text, or the placeholder for generated values. Any other is that of a
		// failed apply, which has not reached the object.
		if digests[key] == object.ShortDigest(p.Baseline.Prior.Objects[key]) ||
			digests[key] == string(component.NondeterministicContent) {
			digests[key] = p.Planned.ManifestDigests[key]
		}
	}

	// If the source or an input has changed, a new mask or ignored field may be a part of that change.
	if p.Baseline.Record != nil && p.Generation() != p.Baseline.Record.HookRun.Generation {
		return digests
	}

	// With the same source and inputs, a new mask or ignored field comes from a newer provider, or from an entry in
	// sensitive_fields or ignore_fields. Neither is an upgrade of the component.
	rendered := cmp.Or(p.Desired.Running, p.Desired.Rendered)
	acceptNewMasks := func(key string, want *component.Want) {
		before := digests[key]
		digestChanges := before != "" && before != p.Planned.ManifestDigests[key]
		if digestChanges && slices.Contains(p.formerDigests(key, want), before) {
			digests[key] = p.Planned.ManifestDigests[key]
		}
	}
	for _, want := range rendered.Wants {
		acceptNewMasks(want.Key, want)
	}
	for _, hook := range rendered.Hooks {
		acceptNewMasks(hook.InventoryKey(), hook.Want)
	}
	return digests
}

// formerDigests returns the digests that an object's text can have without the masks and the ignored fields that are
// new since the last apply. There are none if the content of the object is not known.
func (p Preview) formerDigests(key string, want *component.Want) (digests []string) {
	if p.Planned.UnknownContent[key] {
		return nil
	}

	masks := p.Masker()
	former := *want
	former.Secrets = maps.Clone(want.Secrets)
	maps.DeleteFunc(former.Secrets, func(pointer string, _ bool) bool {
		_, masked := masks.Before[key][pointer]
		return !masked
	})

	// The applied text shows which fields were ignored. But a delete hook has no text, and that of a stopped workload
	// ignores no replicas. For these, only the fields that the provider has begun to ignore are known to be new.
	applied := jsonvalue.Object(masks.Applied[key])
	stillIgnored := slices.DeleteFunc(jsonvalue.ExpandAll(want.Object.Object, want.Ignored), func(pointer string) bool {
		value, _ := jsonvalue.ValueAt(applied, pointer)
		return value != fields.IgnoredMask
	})
	for _, ignored := range [][]string{stillIgnored, want.FormerlyIgnored()} {
		former.Ignored = ignored
		if text, _, err := masks.Show(key, &former); err == nil {
			digests = append(digests, object.ShortDigest(text))
		}
	}
	return digests
}
