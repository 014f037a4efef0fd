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

// forgetDetails removes both texts from the state of a component or blueprint. Terraform upgrades each state
// before it refreshes and plans, even if the version of the schema is the same.
// So it takes this for no change.
func forgetDetails(req *tfprotov6.UpgradeResourceStateRequest) {
	if req.RawState == nil {
		return
	}
	var state map[string]json.RawMessage
	if err := json.Unmarshal(req.RawState.JSON, &state); err != nil {
		// The framework reports an invalid state.
		return
	}
	if state[detailsAttribute] == nil && state[overviewAttribute] == nil {
		return
	}
	delete(state, detailsAttribute)
	delete(state, overviewAttribute)
	if text, err := json.Marshal(state); err == nil {
		req.RawState.JSON = text
	}
}

// setDetails sets the details and the overview of a plan. If they are known only at apply, it returns the
// changes that are known already, for a warning.
func (m *componentModel) setDetails(p preview.Preview, option string) string {
	var knownTexts []string
	planned := func(text string, known bool) types.String {
		if known && option != "" {
			return textOrNull(text)
		}
		// An overview has neither counts nor a version while variables are unknown.
		text = strings.TrimPrefix(text, overview.Title+"\n")
		if text != "" {
			knownTexts = append(knownTexts, text)
		}
		return types.StringUnknown()
	}
	if option == config.DetailsOfOverview {
		m.Details = planned(p.BriefDetails())
	} else {
		m.Details = planned(p.Details(option == config.DetailsOfManifests))
	}
	// Without its cluster, a plan cannot know the objects that depend on it.
	m.WhatChanges = types.StringUnknown()
	if !p.AwaitsCluster() {
		m.WhatChanges = planned(p.Overview())
	}
	return strings.Join(knownTexts, "\n")
}
