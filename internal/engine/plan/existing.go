package plan

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
)

// FindsNoObject reports whether a plan knows that none of the component's objects exists yet. A CRD of another
// owner, which the component only uses, does not count.
func (p *Plan) FindsNoObject() bool {
	// A plan reads no live objects if the component is suspended, if a policy is unknown, or without a cluster.
	hasReadNothing := p.Suspended || p.Preview.UnknownSettings || p.Preview.Baseline.IsOffline()
	// If the names of objects are known only at apply, the plan may have looked for the wrong ones.
	if hasReadNothing || p.Preview.Planned.UnknownNames {
		return false
	}

	return !slices.ContainsFunc(p.Checked.Changes, func(change *decide.Change) bool {
		exists := change.Live != nil && change.SharedWith() == ""
		// CreateOrAdopt means that only the apply finds out whether the object exists, as without permission to read
		// it.
		cannotTell := change.AtPlan.Takeover.CreateOrAdopt || change.IsUnreadable()
		return exists || cannotTell
	})
}
