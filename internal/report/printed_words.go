package report

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// printedWords returns the secret values that the report need not hide, because the plan prints them in the names of
// objects anyway. An example is the user "shop" beside the Deployment "shop-web".
//
// Only words from "sensitive_values" and "set_sensitive" qualify, because the provider has already masked the fields
// that derive from those. It cannot do that for a variable that only Terraform knows to be sensitive.
func (p plan) printedWords() []string {
	all := redact.New()
	var ids []string

	// add notes the secrets and the IDs of one state of a component.
	add := func(state json.RawMessage, marks any) {
		inputs := rawAttributes(state)
		// AddInputChoices adds secrets whose plain words can be exempted later. AddChoices adds those that cannot.
		all.AddInputChoices(valuesLayers(inputs["sensitive_values"]))
		assignments, _ := inputs["set_sensitive"].([]any)
		for _, assignment := range assignments {
			fields, _ := assignment.(map[string]any)
			// The name can be known only after apply.
			if name, known := fields["name"].(string); known {
				all.AddInputChoices(map[string]any{name: fields["value"]})
			}
		}

		changes, _ := inputs["changes"].(map[string]any)
		ids = slices.AppendSeq(ids, maps.Keys(changes))

		delete(inputs, "sensitive_values")
		delete(inputs, "set_sensitive")
		all.AddChoices(secretsAmong(inputs, marks))
	}

	for _, r := range p.Resources {
		if r.Type == "component" && !r.isSensitive("changes") {
			add(r.Change.Before, r.Change.BeforeSensitive)
			add(r.Change.After, r.Change.AfterSensitive)
		} else if r.Type == "component" {
			// The report prints no IDs of this component, so none of its secrets is exempted.
			all.AddChoices(r.collectSecrets())
		}
	}

	all.AllowWordsOf(ids)
	// A word can also be a part of another secret, such as the password in a URL.
	return slices.DeleteFunc(all.AllowedWords(), all.Finds)
}
