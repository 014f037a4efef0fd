package plan

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
)

// FindsNoObject reports whether a plan knows that none of the component's objects exists yet. A CRD of another
// owner, which the component only uses, does not count.
func (p *Plan) FindsNoObject() bool {
	if p.Suspended || p.Preview.UnknownSettings || p.Preview.Baseline.IsOffline() || p.Preview.Planned.UnknownNames {
		// The plan has not read the live objects, or does not know their names yet.
		return false
	}

	return !slices.ContainsFunc(p.Checked.Changes, func(change *decide.Change) bool {
		exists := change.Live != nil && change.SharedWith == ""
		// In the other two cases, the plan cannot tell whether the object exists.
		return exists || change.CreateOrAdopt || change.Unreadable
	})
}
