package preview

import (
	"fmt"
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Suspend returns the planned values of the state, so that the plan is empty, and a warning about the pending
// changes. The record keeps the inventory and what was applied last.
func (p Planned) Suspend(c component.Component, prior *record.Prior, privacy display.PrivacyOf) (_ Planned, warnings []fault.Warning) {
	// A component that is created with suspend = true has no state, and gets one without objects.
	before := record.Prior{State: record.State{Revision: 1}}
	if prior != nil {
		before = *prior
	}

	pending := display.PendingChanges(before.Objects, p.Objects, p.UnknownContent, privacy)
	summary := "suspended"
	if len(pending) > 0 {
		summary += ": " + p.Summary
		warnings = append(warnings, fault.Warning{
			Title: fmt.Sprintf("Component %s is suspended: %s", c, p.Summary),
			Lines: pending,
		})
	}

	p = Planned{
		State:           before.State,
		UnknownContent:  map[string]bool{},
		MaskedValues:    before.Private.MaskedValues,
		ManifestDigests: before.Private.ManifestDigests,
		Summary:         summary,
	}
	p.Objects = maps.Clone(before.Objects)
	p.Changes = maps.Clone(before.Changes)
	p.Revision = max(before.Revision, 1)
	p.Status = record.StatusSuspended
	return p, warnings
}
