package provider

import (
	"path"
	"regexp"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
)

// movable lists the resource types that a moved block can turn into a component, by provider and without their
// versions. Each owns whole objects. Other types own only fields: after a move from kubernetes_config_map_v1_data,
// a component would adopt a whole ConfigMap, such as aws-auth.
var movable = map[string][]string{
	"helm":          {"helm_release"},
	"kubectl":       {"kubectl_manifest"},
	"kustomization": {"kustomization_resource"},
	"kubernetes": {
		"kubernetes_api_service",
		"kubernetes_cluster_role",
		"kubernetes_cluster_role_binding",
		"kubernetes_config_map",
		"kubernetes_cron_job",
		"kubernetes_csi_driver",
		"kubernetes_daemon_set",
		"kubernetes_daemonset",
		"kubernetes_deployment",
		"kubernetes_endpoint_slice",
		"kubernetes_endpoints",
		"kubernetes_horizontal_pod_autoscaler",
		"kubernetes_ingress",
		"kubernetes_ingress_class",
		"kubernetes_job",
		"kubernetes_limit_range",
		"kubernetes_manifest",
		"kubernetes_mutating_webhook_configuration",
		"kubernetes_namespace",
		"kubernetes_network_policy",
		"kubernetes_persistent_volume",
		"kubernetes_persistent_volume_claim",
		"kubernetes_pod",
		"kubernetes_pod_disruption_budget",
		"kubernetes_priority_class",
		"kubernetes_replication_controller",
		"kubernetes_resource_quota",
		"kubernetes_role",
		"kubernetes_role_binding",
		"kubernetes_runtime_class",
		"kubernetes_secret",
		"kubernetes_service",
		"kubernetes_service_account",
		"kubernetes_stateful_set",
		"kubernetes_storage_class",
		"kubernetes_validating_admission_policy",
		"kubernetes_validating_webhook_configuration",
	},
}

// typeVersion matches the end of kubernetes_secret_v1, or of kubernetes_horizontal_pod_autoscaler_v2beta2.
var typeVersion = regexp.MustCompile(`_v\d+(beta\d+)?$`)

// acceptsMove reports whether a resource can become a component. It explains the refusal of a resource of the
// Kubernetes provider, and leaves other refusals to the framework.
func acceptsMove(req resource.MoveStateRequest, diags *diag.Diagnostics) bool {
	from := path.Base(req.SourceProviderAddress) // OpenTofu 1.11 sends only the name of the provider.
	if slices.Contains(movable[from], typeVersion.ReplaceAllString(req.SourceTypeName, "")) {
		return true
	}

	if from == "kubernetes" {
		diags.AddError("This resource cannot be moved to a component",
			"A moved block needs a resource that owns a whole object, and "+req.SourceTypeName+" is not known to do so. "+
				"Keep the resource, or replace it and the moved block with a removed block that has destroy = false. "+
				"To set only some fields of an object, give its manifest the annotation terraform-provider-component/update-policy: patch.")
	}
	return false
}
