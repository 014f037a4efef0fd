package provider

import (
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// policyValues lists the accepted values of a policy attribute. The first one is the default, except for
// reconcile_policy, which has none.
func policyValues(attribute string) []string {
	return map[string][]string{
		"adoption_policy":           component.AdoptionPolicies,
		"reconcile_policy":          {string(component.ReconcileOnce), string(component.ReconcileExact)},
		"update_policy":             component.UpdatePolicies,
		"delete_policy":             component.DeletePolicies,
		"missing_namespaces_policy": component.MissingNamespacesPolicies,
		"wait":                      component.WaitPolicies,
		"on_not_ready":              component.NotReadyPolicies,
	}[attribute]
}

// policiesOf returns the fields of a model that hold policies, by the names of their attributes.
func policiesOf(m *componentModel) map[string]*types.String {
	return map[string]*types.String{
		"adoption_policy":           &m.AdoptionPolicy,
		"reconcile_policy":          &m.ReconcilePolicy,
		"update_policy":             &m.UpdatePolicy,
		"delete_policy":             &m.DeletePolicy,
		"missing_namespaces_policy": &m.MissingNamespacesPolicy,
		"wait":                      &m.Wait,
		"on_not_ready":              &m.OnNotReady,
	}
}

// canonicalPolicy returns the value of a policy attribute as the engine spells it. Null and unknown stay as they are.
// Configuration, plan and state can have any spelling, so everything that reads a policy must pass through here.
func canonicalPolicy(attribute string, value types.String) types.String {
	for _, accepted := range policyValues(attribute) {
		if component.SpellsPolicy(value.ValueString(), accepted) {
			return types.StringValue(accepted)
		}
	}
	return value
}

// withCanonicalPolicies returns a copy of a model for the record, whose inputs must not change with the spelling.
func withCanonicalPolicies(m componentModel) componentModel {
	for name, value := range policiesOf(&m) {
		*value = canonicalPolicy(name, *value)
	}
	return m
}

// policy returns the canonical value of a policy attribute, or its default.
func policy(attribute string, value types.String) string {
	return values.StringOr(canonicalPolicy(attribute, value), policyValues(attribute)[0])
}
