package provider

import (
	"encoding/json"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
)

// The attributes "details" and "what_changes" describe a plan. State has to keep what was planned, so
// the next plan would print the old texts as removed. To prevent that, they are removed whenever
// Terraform reads the state.
const (
	detailsAttribute = "details"
	// overviewAttribute sorts after all arguments, so Terraform prints it last.
	overviewAttribute = "what_changes"
)

// forgetDetails removes "details" and "what_changes" from the state in a request to upgrade it. Terraform upgrades
// each state before it refreshes and plans, even if the version of the schema is the same. It compares only the
// upgraded state, so it does not see the removal as a change.
func forgetDetails(req *tfprotov6.UpgradeResourceStateRequest) {
	if req.RawState == nil {
		return // The request has no state.
	}

	var state map[string]json.RawMessage
	if err := json.Unmarshal(req.RawState.JSON, &state); err != nil {
		// The framework reports an invalid state.
		return
	}
	if state[detailsAttribute] == nil && state[overviewAttribute] == nil {
		return // The state has neither attribute, so it need not be encoded again.
	}

	delete(state, detailsAttribute)
	delete(state, overviewAttribute)
	if text, err := json.Marshal(state); err == nil {
		req.RawState.JSON = text
	}
}

// setDetails plans the attributes "details" and "what_changes". option is the provider's plan_details, which is
// empty if it is known only at apply.
//
// A string cannot be partly unknown. So if a text can still change, its attribute stays unknown, and the result
// has what the text says so far. The caller shows that in a warning.
func (m *componentModel) setDetails(p preview.Preview, option string) string {
	var knownTexts []string
	planned := func(text string, known bool) types.String {
		// While plan_details is unknown, any text can still change, because that option decides what plans show.
		if known && option != "" {
			return textOrNull(text)
		}

		// The first line of an overview usually has counts and versions. If none of them is known, only "Overview:"
		// remains, which the warning leaves out.
		text = strings.TrimPrefix(text, overview.Title+"\n")
		if text != "" {
			knownTexts = append(knownTexts, text)
		}
		return types.StringUnknown()
	}

	// plan_details = "overview" omits the changed fields, and "manifests" adds the manifests of new objects.
	if option == config.DetailsOfOverview {
		m.Details = planned(p.BriefDetails())
	} else {
		m.Details = planned(p.Details(option == config.DetailsOfManifests))
	}

	// The overview stays unknown if the objects depend on a cluster that this plan has not seen.
	m.WhatChanges = types.StringUnknown()
	if !p.AwaitsCluster() {
		m.WhatChanges = planned(p.Overview())
	}
	return strings.Join(knownTexts, "\n")
}
