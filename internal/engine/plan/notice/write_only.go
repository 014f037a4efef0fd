package notice

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

var topicWriteOnly = &topic{
	title: "{n} {object|objects} of component {component} {has|have} changes that the plan cannot show",
	closing: " These fields derive from values_wo, and differ from what was applied. Any update of the component writes them. " +
		"To plan them as changes, raise values_wo_revision.",
}

// WriteOnly names the fields that derive from values_wo, and that change although the plan shows the same mask as
// before. The version in such a mask is values_wo_revision, because write-only values can differ between plan and
// apply. But a field such as a URL with a password also depends on other inputs.
func WriteOnly(p preview.Preview) []Notice {
	if p.Baseline.Prior == nil {
		return nil // A create has no applied values to compare with.
	}

	var lines []string
	masks := p.Masker()
	for _, want := range p.Desired.Rendered.Wants {
		applied := masks.Former(want.Key, want)
		planned := p.Planned.MaskedValues[want.Key]
		// What remains are the write-only fields with another hash than in the last apply, but the same version.
		changed := slices.DeleteFunc(slices.Sorted(maps.Keys(planned)), func(pointer string) bool {
			return !want.Secrets.IsWriteOnly(pointer) || !planned[pointer].ChangedUnseen(applied[pointer])
		})
		// An object that is known only at apply is planned as a change anyway.
		if len(changed) > 0 && !p.Planned.UnknownContent[want.Key] {
			lines = append(lines, fmt.Sprintf(" %s   %s", want.ID, display.FieldNames(changed)))
		}
	}
	return noticePerLine(topicWriteOnly, lines)
}

// WriteOnlyAfterEdit is [WriteOnly] for a plan without changes. New write-only values alone are no reason to warn,
// because an ephemeral resource can return others in each run.
func WriteOnlyAfterEdit(p preview.Preview) []Notice {
	// The same generation means that neither the source nor the inputs have changed.
	if p.Baseline.Record == nil || p.Generation() == p.Baseline.Record.Generation {
		return nil
	}
	return WriteOnly(p)
}
