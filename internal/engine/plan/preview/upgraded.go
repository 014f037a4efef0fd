package preview

import (
	"cmp"
	"maps"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// UnchangedSinceUpgrade returns the keys of the objects that an earlier version of the provider has
// applied from the same manifests, and that have not drifted. This version may mask other fields of
// them. That changes the state, but begins no revision and runs no Job again.
func (p Preview) UnchangedSinceUpgrade() map[string]bool {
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
		item := recorded[want.Key]
		if item == nil || p.Planned.UnknownContent[want.Key] {
			continue
		}

		drifted := item.Planned != p.Baseline.Prior.Objects[want.Key]
		// The digest of a hook can have a suffix for its step.
		if !drifted && strings.HasPrefix(item.Digest, stamper.Stamp(want)) {
			unchanged[want.Key] = true
		}
	}
	return unchanged
}

// PriorManifestDigests returns the digests of the recorded revision, as this version of the provider
// would have computed them.
func (p Preview) PriorManifestDigests() map[string]string {
	digests := maps.Clone(p.Baseline.Prior.Private.ManifestDigests)
	for key := range p.UnchangedSinceUpgrade() {
		// The digest is that of the state's text, or the placeholder for generated values. Any other is that of a
		// failed apply, which has not reached the object.
		if digests[key] == object.ShortDigest(p.Baseline.Prior.Objects[key]) ||
			digests[key] == string(component.NondeterministicContent) {
			digests[key] = p.Planned.ManifestDigests[key]
		}
	}

	// If the source or an input has changed, a new mask or ignored field may be the user's change.
	if p.Baseline.Record != nil && p.Generation() != p.Baseline.Record.HookRun.Generation {
		return digests
	}

	// With the same source and inputs, only the provider can have changed which fields are masked or ignored.
	rendered := cmp.Or(p.Desired.Running, p.Desired.Rendered)
	acceptNewMasks := func(key string, want *component.Want) {
		before := digests[key]
		digestChanges := before != "" && before != p.Planned.ManifestDigests[key]
		if digestChanges && before == p.formerDigest(key, want) {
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

// formerDigest returns the digest of an object's text without the masks and the ignored fields that are new
// since the last apply. It is empty if the content of the object is not known.
func (p Preview) formerDigest(key string, want *component.Want) string {
	masks := maskerOf(p.Request())
	former := *want
	former.Ignored = want.FormerlyIgnored()
	former.Secrets = maps.Clone(want.Secrets)
	maps.DeleteFunc(former.Secrets, func(pointer string, _ bool) bool {
		_, masked := masks.Before[key][pointer]
		return !masked
	})

	text, _, err := masks.Show(key, &former)
	if err != nil || p.Planned.UnknownContent[key] {
		return ""
	}
	return object.ShortDigest(text)
}
