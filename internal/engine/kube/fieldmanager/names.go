package fieldmanager

import "github.com/kubewave/terraform-provider-component/internal/engine/kube/object"

const (
	// Helm is the field manager of Helm's CLI, and begins that of Flux's Helm controller.
	Helm = "helm"
	// HelmProvider begins the field manager of the Helm provider for Terraform.
	HelmProvider = "terraform-provider-helm"
	// Terraform is the field manager of kubernetes_manifest, kubernetes_annotations and similar resources.
	Terraform = "Terraform"
	// HashiCorp is the field manager of kubectl_manifest, and of the typed resources of the Kubernetes provider.
	HashiCorp = "HashiCorp"
	// BeforeFirstApply gets the fields whose authors the API server does not know.
	BeforeFirstApply = "before-first-apply"
)

// known has the beginnings of the names of field managers. Case does not matter, and the first match counts.
// Unless a client names its manager, the API server takes the beginning of its user agent.
//
// OpenAPI-Generator, the Python client, is left out on purpose: operators use it, too.
var known = []struct {
	prefix string
	role   Role
}{
	// The provider uses such names to patch objects of others, to recreate StatefulSets, and to enlarge PVCs.
	{object.AnnotationPrefix + "/", Provider},

	{Helm, Tool},
	{"terraform", Tool},
	{"opentofu", Tool},
	{HashiCorp, Tool},
	{"kustomize-controller", Tool},
	{argoCD, Tool},
	{object.OperatorPrefix, Tool},

	{"kubectl", Client},
	{"k9s", Client},
	{"Mozilla", Client}, // consoles in a browser
	{"GoogleCloudConsole", Client},
	{"node-fetch", Client}, // desktop clients, such as Lens
	{BeforeFirstApply, Client},
}

// openShiftClient has the names of OpenShift's kubectl, which are too short for a prefix.
var openShiftClient = []string{"oc", "oc.exe"}

// IsAnnotator reports whether people annotate live objects with a field manager. What Helm or kubectl apply has
// written comes from a manifest, and leaves with it.
func IsAnnotator(name string) bool {
	return name == "kubectl-annotate" || name == "kubectl-edit" || name == "kubectl-patch"
}
