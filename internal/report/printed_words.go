package report

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// printedTexts are what the report need not hide, because the plan prints it in the names of objects anyway.
type printedTexts struct {
	// words are secret values such as the user "shop" beside the Deployment "shop-web".
	words []string
	// names are the names and namespaces that no mask cuts. "(sensitive)-backups" would give the password "postgres"
	// away to all who know the PVC.
	names []string
}

// exemptIn makes a redactor leave the texts visible.
func (t printedTexts) exemptIn(secrets *redact.Redactor) {
	secrets.Allow(t.words...)
	secrets.KeepNamesWhole(t.names...)
}

// printedTexts returns the words and names that the report prints although they match a secret.
//
// Only secrets from "sensitive_values" and "set_sensitive" qualify, because the provider has already masked the fields
// that derive from those. It cannot do that for a variable that only Terraform knows to be sensitive.
func (p plan) printedTexts() printedTexts {
	all := redact.New()
	undeclared := redact.New() // the secrets from which a name may derive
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
		others := secretsAmong(inputs, marks)
		all.AddChoices(others)
		undeclared.AddChoices(others)
	}

	for _, r := range p.Resources {
		if r.Type == "component" && !r.isSensitive() {
			add(r.Change.Before, r.Change.BeforeSensitive)
			add(r.Change.After, r.Change.AfterSensitive)
		} else if r.Type == "component" {
			// The report prints no IDs of this component, so none of its secrets is exempted.
			secrets := r.collectSecrets()
			all.AddChoices(secrets)
			undeclared.AddChoices(secrets)
		}
	}

	var names []string
	for _, id := range ids {
		names = append(names, strings.Split(id, "/")[1:]...)
	}

	all.AllowWordsOf(ids)
	return printedTexts{
		// A word can also be a part of another secret, such as the password in a URL.
		words: slices.DeleteFunc(all.AllowedWords(), all.Finds),
		names: slices.DeleteFunc(names, undeclared.Finds),
	}
}
