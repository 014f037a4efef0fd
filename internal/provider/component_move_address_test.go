package provider

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
)

func TestMoveRecognisesTheAddressOfAProvider(t *testing.T) {
	for address, want := range map[string]bool{"registry.terraform.io/hashicorp/helm": true, "helm": true, "overwhelm": false} {
		resp := resource.MoveStateResponse{TargetState: tfsdk.State{Schema: componentSchema()}}
		moveState(t.Context(), resource.MoveStateRequest{SourceTypeName: "helm_release", SourceProviderAddress: address}, &resp)
		// The request has no state, which is only an error if the provider accepts the move.
		if got := resp.Diagnostics.HasError(); got != want {
			t.Errorf("%s: accepted is %t, want %t", address, got, want)
		}
	}
}

func TestOnlyTypedResourcesWithAWholeObjectAreMoved(t *testing.T) {
	for name, want := range map[string]bool{
		"kubernetes_manifest":                          true,
		"kubernetes_namespace":                         true,
		"kubernetes_secret_v1":                         true,
		"kubernetes_daemonset":                         true,
		"kubernetes_daemon_set_v1":                     true,
		"kubernetes_service_account_v1":                true,
		"kubernetes_horizontal_pod_autoscaler_v2beta2": true,
		"kubernetes_labels":                            false,
		"kubernetes_annotations":                       false,
		"kubernetes_env":                               false,
		"kubernetes_config_map_v1_data":                false,
		"kubernetes_secret_v1_data":                    false,
		"kubernetes_node_taint":                        false,
		"kubernetes_default_service_account":           false,
		"kubernetes_default_service_account_v1":        false,
		"kubernetes_token_request_v1":                  false,
		"kubernetes_future_v1":                         false,
	} {
		resp := resource.MoveStateResponse{}
		got := acceptsMove(resource.MoveStateRequest{SourceTypeName: name, SourceProviderAddress: "kubernetes"}, &resp.Diagnostics)
		if got != want || resp.Diagnostics.HasError() == want {
			t.Errorf("%s: accepted is %t, want %t; diagnostics: %v", name, got, want, resp.Diagnostics)
		}
	}
}
