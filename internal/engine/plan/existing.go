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
	if hasReadNothing || p.Preview.Planned.UnknownNames {
		return false
	}

	return !slices.ContainsFunc(p.Checked.Changes, func(change *decide.Change) bool {
		exists := change.Live != nil && change.SharedWith == ""
		cannotTell := change.CreateOrAdopt || change.Unreadable
		return exists || cannotTell
	})
}
