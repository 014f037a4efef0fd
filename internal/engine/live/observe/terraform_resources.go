package observe

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
)

// IsWrittenByTerraform reports whether a resource such as kubernetes_manifest or kubernetes_namespace has written a live
// object. That resource need not exist any more, and it may have set only some fields.
func IsWrittenByTerraform(live *unstructured.Unstructured) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == fieldmanager.Terraform || entry.Manager == fieldmanager.HashiCorp
	})
}
