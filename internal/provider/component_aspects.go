package provider

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"

	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// Every attribute of a component can change its rendered objects, except for those in these lists.
var (
	// handlingAttributes decide how the objects are applied, and not what they contain. So a plan
	// shows the objects even if these attributes are unknown.
	handlingAttributes = []string{
		"adoption_policy", "update_policy", "delete_policy", "missing_namespaces_policy", "reapply_interval", "ready_timeout", "wait",
		"on_not_ready", "pod_failure_timeout",
		"skip_safeguards", "skip_delete_hooks", "dependencies", "prerequisites", "ready_when", "failed_when",
	}
	// clusterAttributes have no effect on a component that is only rendered.
	clusterAttributes = []string{
		"service_account_name", "suspend", "stopped", "stop_daemon_sets", "sticky", "additional_managed_types", "values_wo",
		"values_wo_revision", "regenerate", "timeouts", "export", "reconcile_policy", "render_at_apply",
	}
	// partlyUnknown are attributes whose unknown parts are listed separately, or have no effect
	// before the apply.
	partlyUnknown = []string{"source", "values", "sensitive_values", "values_wo", "post_build", "timeouts"}
)

// unknownInputs returns the names of unknown attributes that can change the rendered objects. It
// leaves out attributes that can be unknown in parts.
func (m componentModel) unknownInputs(ctx context.Context) []string {
	return values.UnknownNames(ctx, m.without(append(slices.Clone(partlyUnknown), handlingAttributes...)))
}

// unknownSettings returns the names of unknown attributes that decide how the objects are applied.
func (m componentModel) unknownSettings(ctx context.Context) []string {
	settings := attributesOf(reflect.ValueOf(m))
	maps.DeleteFunc(settings, func(name string, _ attr.Value) bool { return !slices.Contains(handlingAttributes, name) })
	return values.UnknownNames(ctx, settings)
}

// without returns the attributes that a user can set, except for some.
func (m componentModel) without(names []string) map[string]attr.Value {
	attributes := attributesOf(reflect.ValueOf(m))
	schema := componentSchema()
	maps.DeleteFunc(attributes, func(name string, _ attr.Value) bool {
		attribute, ok := schema.Attributes[name]
		computed := ok && attribute.IsComputed()
		return slices.Contains(names, name) || computed
	})
	return attributes
}

// renderInputs returns the names of the attributes and blocks that a rendering depends on.
func renderInputs() []string {
	schema := componentSchema()
	var names []string
	for name, attribute := range schema.Attributes {
		if !attribute.IsComputed() {
			names = append(names, name)
		}
	}
	names = slices.AppendSeq(names, maps.Keys(schema.Blocks))
	return slices.DeleteFunc(names, func(name string) bool {
		return slices.Contains(handlingAttributes, name) || slices.Contains(clusterAttributes, name)
	})
}
