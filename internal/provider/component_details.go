package provider

import (
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
)

// detailsAttribute is the name of the attribute.
//
// The attribute "details" describes a plan: which fields the apply changes. State has to keep what
// was planned, so the next plan would print the old text as removed. To prevent that, the text is
// removed whenever Terraform reads the state.
const detailsAttribute = "details"

// forgetDetails removes the details from a stored state. Terraform upgrades each state before it
// refreshes and plans, even if the version of the schema is the same. So it takes this for no change.
func forgetDetails(req *tfprotov6.UpgradeResourceStateRequest) {
	if req.TypeName != "component" || req.RawState == nil {
		return
	}
	var state map[string]json.RawMessage
	if err := json.Unmarshal(req.RawState.JSON, &state); err != nil || state[detailsAttribute] == nil {
		// The framework reports an invalid state.
		return
	}
	state[detailsAttribute] = json.RawMessage("null")
	if text, err := json.Marshal(state); err == nil {
		req.RawState.JSON = text
	}
}

// setDetails sets the details of a plan. If they are known only at apply, it returns a warning with
// the changes that are known already.
func (m *componentModel) setDetails(planned *plan.Plan, option string) []fault.Warning {
	text, known := planned.Preview.Details(option == config.DetailsOfManifests)
	if known && option != "" {
		m.Details = textOrNull(text)
		return nil
	}
	m.Details = types.StringUnknown()
	return detailsWarning(planned.Preview.Component, text)
}
