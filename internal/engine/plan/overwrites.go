package plan

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Overwrites are the existing objects that an apply may only adopt if the approved plan has named them.
type Overwrites struct {
	// Certain has the sorted keys of the objects that lose a value, and Possible of those for which no dry run has
	// answered that.
	Certain, Possible []string
}

// All returns the sorted keys of both kinds.
func (o Overwrites) All() []string {
	return slices.Sorted(slices.Values(slices.Concat(o.Certain, o.Possible)))
}

// Overwrites returns the existing objects whose adoption changes or removes a value, or may do so.
func (p *Plan) Overwrites() Overwrites {
	var found Overwrites
	for _, change := range p.Checked.Changes {
		switch overwrite := change.AtPlan.Takeover.Overwrite; {
		case change.Action() != decide.Adopt:
			// A later check has decided otherwise, for example because the object has vanished.
		case overwrite == decide.Overwrites:
			found.Certain = append(found.Certain, change.Key)
		case overwrite == decide.MayOverwrite:
			found.Possible = append(found.Possible, change.Key)
		}
	}

	slices.Sort(found.Certain)
	slices.Sort(found.Possible)
	return found
}

// AdoptsAlways reports whether the user has agreed to each adoption in advance, so that no plan has [Overwrites].
func (p *Plan) AdoptsAlways() bool {
	if p.Preview.Component.Defaults.Adoption != component.AdoptAlways {
		return false
	}

	// The manifests decide, because only one of Terraform's two plans may have checked the objects. An empty plan can
	// lack them.
	rendered := p.Preview.Desired.Rendered
	needsConsent := func(want *component.Want) bool { return want.Policies.Adoption != component.AdoptAlways }
	return rendered == nil || !slices.ContainsFunc(rendered.Wants, needsConsent)
}
