package observe

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// IsFormerTool reports whether a field manager is a deployment tool, such as Helm or Flux, on an object that a
// component has adopted. Such a tool keeps its own fields, because removing them may restart pods. But a field that the
// component has applied, too, is removed when it leaves the manifest.
func IsFormerTool(s *session.Access, live *unstructured.Unstructured, entry metav1.ManagedFieldsEntry) bool {
	return entry.Subresource == "" && s.Managers().Of(entry) == fieldmanager.Tool && s.OwnerLabels().IsAdopted(live)
}
