package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// question is a request that Terraform sends at most once in a walk. The functions in this file drop errors about
// invalid values, because the request itself reports them.
type question struct {
	verb verb
	// about is zero while a part of it is unknown.
	about component.Identity
	// instance tells a deposed instance from its successor. It is empty for a create.
	instance      string
	isOfBlueprint bool
}

// verb is what a [question] asks for.
type verb int

const (
	asksRefresh verb = iota
	// asksChange is the plan of an update or a deletion, or the first plan of a replacement.
	asksChange
	asksCreate
)

// servesWalks reports whether the configuration may serve several plans and applies; see [walks].
func (r *connected) servesWalks() bool { return r.data != nil && r.data.walks != nil }

// questionOfPlan returns what the plan of a component asks.
func questionOfPlan(ctx context.Context, req planRequest) question {
	switch {
	case req.state != nil:
		return questionOfState(ctx, asksChange, *req.state, req.private)
	case req.proposed == nil || req.proposed.hasUnknownIdentity():
		return question{verb: asksCreate}
	}
	return question{verb: asksCreate, about: req.proposed.identity()}
}

// questionOfState returns a question about a component in the state.
func questionOfState(ctx context.Context, asks verb, state componentModel, private privateReader) question {
	stored := readComponentPrivate(ctx, private, &diag.Diagnostics{})
	return question{verb: asks, about: state.identity(), instance: stored.Instance}
}

// questionOfBlueprintPlan returns what the plan of a blueprint asks.
func questionOfBlueprintPlan(ctx context.Context, req resource.ModifyPlanRequest) question {
	var m blueprintModel
	if !req.State.Raw.IsNull() {
		req.State.Get(ctx, &m)
		return questionOfBlueprintState(ctx, asksChange, m, req.Private)
	}

	req.Plan.Get(ctx, &m)
	if !m.isIdentityKnown() {
		return question{verb: asksCreate, isOfBlueprint: true}
	}
	return question{verb: asksCreate, about: m.identity(), isOfBlueprint: true}
}

// questionOfBlueprintState returns a question about a blueprint in the state.
func questionOfBlueprintState(ctx context.Context, asks verb, state blueprintModel, private privateReader) question {
	stored := readBlueprintPrivate(ctx, private, state, &diag.Diagnostics{})
	return question{verb: asks, about: state.identity(), instance: stored.Instance, isOfBlueprint: true}
}
