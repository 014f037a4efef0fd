package preview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// UnchangedInCluster returns the keys of objects that need no write, even if their texts differ from the state.
func (p Preview) UnchangedInCluster() map[string]bool {
	unchanged := p.remasked()
	maps.Copy(unchanged, p.unchangedSinceUpgrade())
	return unchanged
}

// remasked returns the keys of the objects whose texts differ from the state only in which fields are masked. For
// example, a password has moved from values to sensitive_values, or a newer provider finds it in another field.
func (p Preview) remasked() map[string]bool {
	remasked := map[string]bool{}
	if p.Baseline.IsCreate() || p.Baseline.LacksRecord() {
		return remasked
	}

	recorded := p.Baseline.Record.Keys()
	stamper := p.Stamper()
	masks := p.Masker()
	for _, want := range p.Desired.Rendered.Wants {
		before := p.Baseline.Prior.Objects[want.Key]
		if before == p.Planned.Objects[want.Key] || p.Planned.SpellingChanges[want.Key] != nil {
			continue
		}
		if p.isAsApplied(want, recorded[want.Key], stamper) && differsOnlyInMaskedFields(masks, want, before) {
			remasked[want.Key] = true
		}
	}
	return remasked
}

// isAsApplied reports whether the last apply has written an object from the same manifest, and the refresh has found
// no drift. item is its entry in the record, and may be nil.
func (p Preview) isAsApplied(want *component.Want, item *record.Item, stamper record.Stamper) bool {
	if item == nil || p.Planned.UnknownContent[want.Key] {
		return false
	}

	drifted := item.Planned != p.Baseline.Prior.Objects[want.Key]
	// The digest of a hook can have a suffix for its step.
	return !drifted && strings.HasPrefix(item.Digest, stamper.Stamp(want))
}

// differsOnlyInMaskedFields reports whether a manifest has its former text if the same fields are masked as in that
// text. It has not if a mask itself changes, as with another values_wo_revision.
func differsOnlyInMaskedFields(masks display.Masker, want *component.Want, before string) bool {
	former := *want
	former.Secrets = component.SecretFields{}
	for at, text := range jsonvalue.Texts(jsonvalue.Object(before)) {
		if diff.IsHidden(text) {
			former.Secrets[at.Pointer()] = want.Secrets.IsWriteOnly(at.Pointer())
		}
	}

	// The record notes how a variable such as 8080 was sent: as its text, or as a hash if it is masked. Only a write
	// replaces that note.
	maskedBefore := fields.PointersToMask(want.Object, former.Secrets)
	maskedNow := fields.PointersToMask(want.Object, want.Secrets)
	changesNote := slices.ContainsFunc(want.Substituted, func(field object.Substituted) bool {
		return field.Text != "" && fields.IsWithin(field.Pointer, maskedBefore) != fields.IsWithin(field.Pointer, maskedNow)
	})

	text, _, err := masks.Show(want.Key, &former)
	return err == nil && text == before && !changesNote
}
