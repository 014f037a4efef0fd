package plan

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
)

// FindsNoObject reports whether a plan knows that none of the component's objects exists yet. Shared CRDs do not count.
func (p *Plan) FindsNoObject() bool {
	if p.Suspended || p.Preview.UnknownSettings || p.Preview.Baseline.IsOffline() || p.Preview.Planned.UnknownNames {
		return false
	}
	return !slices.ContainsFunc(p.Checked.Changes, func(change *decide.Change) bool {
		exists := change.Live != nil && change.SharedWith == ""
		return exists || change.CreateOrAdopt || change.Unreadable
	})
}
