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
	// partlyUnknownAttributes can be unknown in parts, such as one key of "values". [componentModel.component]
	// names those parts itself. "timeouts" has no effect before the apply.
	partlyUnknownAttributes = []string{"source", "values", "sensitive_values", "values_wo", "post_build", "timeouts"}
)

// unknownInputs returns the names of unknown arguments that can change the rendered objects. It
// leaves out the [partlyUnknownAttributes].
func (m componentModel) unknownInputs(ctx context.Context) []string {
	return values.UnknownNames(ctx, m.argumentsExcept(append(slices.Clone(partlyUnknownAttributes), handlingAttributes...)))
}

// unknownSettings returns the names of unknown attributes that decide how the objects are applied.
func (m componentModel) unknownSettings(ctx context.Context) []string {
	settings := attributesOf(reflect.ValueOf(m))
	maps.DeleteFunc(settings, func(name string, _ attr.Value) bool { return !slices.Contains(handlingAttributes, name) })
	return values.UnknownNames(ctx, settings)
}

// argumentsExcept returns the attributes and blocks that a user can set, except for those in names.
func (m componentModel) argumentsExcept(names []string) map[string]attr.Value {
	attributes := attributesOf(reflect.ValueOf(m))
	schema := componentSchema()
	maps.DeleteFunc(attributes, func(name string, _ attr.Value) bool {
		attribute, ok := schema.Attributes[name] // A block is not among the attributes, and is never computed.
		computed := ok && attribute.IsComputed()
		return slices.Contains(names, name) || computed
	})
	return attributes
}

// renderInputs returns the names of the attributes and blocks that a rendering depends on. They are the
// arguments of the data source component_render.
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
