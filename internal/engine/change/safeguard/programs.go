package safeguard

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// platformKinds are the kinds that platforms put into every namespace. Of these, only ConfigMaps have data.
var platformKinds = []schema.GroupKind{
	{Kind: "ConfigMap"}, {Kind: "ServiceAccount"}, {Kind: "LimitRange"}, {Kind: "ResourceQuota"},
	{Group: "rbac.authorization.k8s.io", Kind: "Role"}, {Group: "rbac.authorization.k8s.io", Kind: "RoleBinding"},
	{Group: "networking.k8s.io", Kind: "NetworkPolicy"},
}

// toolPrefixes begin the field managers of Helm and of Terraform's providers, in lower case. Helm writes its
// releases as "Helm", and the typed resources of the Kubernetes provider write as "HashiCorp".
var toolPrefixes = []string{"helm", "terraform", "hashicorp", "opentofu"}

// isOfPrograms reports whether an object is a Secret or of one of the platformKinds, and only controllers have
// written it. Such an object goes with its Namespace: its program would restore it if a user deleted it first.
func isOfPrograms(s *session.Access, item metav1.PartialObjectMetadata, kind schema.GroupKind) bool {
	if kind != object.SecretKind && !slices.Contains(platformKinds, kind) || isDeployed(s, item) {
		return false
	}
	// A controller reports the status of an object, whoever has written it.
	writers := slices.DeleteFunc(slices.Clone(item.ManagedFields), func(entry metav1.ManagedFieldsEntry) bool { return entry.Subresource != "" })
	return len(writers) > 0 && !slices.ContainsFunc(writers, func(entry metav1.ManagedFieldsEntry) bool {
		manager := strings.ToLower(entry.Manager)
		isTool := slices.ContainsFunc(toolPrefixes, func(prefix string) bool { return strings.HasPrefix(manager, prefix) })
		return isTool || !observe.IsController(s, entry)
	})
}

// isDeployed reports whether labels show an object of a component, a record or a Helm release. Their field
// managers can have any name.
func isDeployed(s *session.Access, item metav1.PartialObjectMetadata) bool {
	return s.Marks().OwnerOf(&item).Hash != "" || record.HasLabels(item.Labels) || item.Labels["owner"] == "helm"
}
