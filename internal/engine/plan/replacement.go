package plan

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
)

// mayDifferAfterDeletion reports whether the plan is that of a replacement whose templates have looked up anything.
//
// Terraform deletes the old component between its two plans, and refuses the create if a known value differs. Any
// answer to a lookup may change with that deletion, also a list, or a pod that the component only causes. So the first
// plan does not predict the second, and promises no objects. Its checks and warnings go by them as they render now.
func (p *Plan) mayDifferAfterDeletion(options Options) bool {
	rendered := p.Preview.Desired.Rendered
	return rendered != nil && rendered.LookedUp && !options.Apply && p.MayReplace(options)
}

// MayReplace reports whether Terraform may delete a component between this plan of a create and the repeated one.
func (p *Plan) MayReplace(options Options) bool {
	// Terraform does not name a tainted instance. If that is renamed, too, only its objects show the replacement.
	inherits := slices.ContainsFunc(p.Checked.Changes, func(change *decide.Change) bool {
		return change.AtPlan.Takeover.Inherited
	})
	return p.Replaced || inherits || trialOptions(options).IsReplacement(p.Preview.Baseline)
}
