package provider

import (
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// hideSecrets returns what plans do not print of a component, and keeps the same texts out of all messages.
// The models are its configuration and its state. Either can be nil.
//
// Terraform does not tell a provider which values are sensitive, so their keys have to.
func (c *providerData) hideSecrets(models ...*componentModel) component.Hidden {
	secrets := redact.New()
	variables := redact.New()
	var versions [][]any
	for _, m := range models {
		if m == nil {
			continue
		}
		// The conversion of the model reports invalid values.
		content, _, _ := values.Read(m.Values)
		sensitive, _, _ := values.Read(m.SensitiveValues)
		// A reference that moves is resolved before the engine reads the inputs, and its errors name the URL.
		from, _, _ := values.Of(types.DynamicValue(m.Source))
		c.secrets.Add(object.CredentialsIn(from))
		set, setSensitive := m.assignments()
		ordinary := append(inputs.Assigned(set), content)
		substitute, _ := m.PostBuild.Attributes()["substitute"].(types.Map)
		for name, text := range values.KnownEntries(substitute) {
			ordinary = append(ordinary, map[string]any{name: text})
		}
		isUnknown := func(text string) bool { return text == values.UnknownMarker }
		guessed := slices.DeleteFunc(redact.Credentials(ordinary), isUnknown)
		variables.AddGuesses(redact.CredentialVariables(ordinary))
		versions = append(versions, ordinary)
		for _, r := range []*redact.Redactor{secrets, c.secrets} {
			r.AddGuesses(guessed)
			r.Allow(m.Namespace.ValueString(), m.Name.ValueString())
		}
		// These are masked where they are rendered, but they can have moved there from another field.
		secrets.AddInputChoices(append(inputs.Assigned(setSensitive), sensitive))
	}
	if len(versions) == 2 {
		secrets.AddGuesses(redact.UnmatchedVariables(versions[0], versions[1]))
	}
	option := c.settings.PlanDetails
	hidesAllValues := option == config.DetailsOfFields || option == ""
	return component.Hidden{Texts: secrets, Variables: variables, AllValues: hidesAllValues}
}
