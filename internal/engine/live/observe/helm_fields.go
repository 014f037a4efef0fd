package observe

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// IsEmbeddedHelm reports whether a field manager is Helm under another name, and the component takes
// over Helm's fields. Helm's library names the manager after the program that embeds it. So the
// annotation of the release identifies the manager. Hooks and CRDs do not have this annotation.
func IsEmbeddedHelm(s *session.Access, entry metav1.ManagedFieldsEntry) bool {
	switch {
	case !slices.Contains(s.Options.AdoptedFieldManagers, "helm"), entry.Subresource != "", entry.Manager == s.Options.FieldManager:
		return false
	case entry.Manager == "before-first-apply":
		// The API server gives this name to all fields whose authors it does not know.
		return false
	case strings.HasPrefix(entry.Manager, "helm"), strings.HasPrefix(entry.Manager, "kubectl"):
		// Users set the annotation with kubectl to hand an object to Helm.
		return false
	}
	return strings.HasPrefix(entry.Manager, "terraform-provider-helm") || ownsReleaseName(entry)
}

func ownsReleaseName(entry metav1.ManagedFieldsEntry) bool {
	if entry.FieldsV1 == nil {
		return false
	}
	owned, _, err := cluster.Takeable(entry, nil)
	return err == nil && owned.Has(fieldpath.MakePathOrDie("metadata", "annotations", release.NameAnnotation))
}

// hasHelmFields reports whether an embedded Helm still manages fields of an object, which may be nil.
func hasHelmFields(s *session.Access, live *unstructured.Unstructured) bool {
	if live == nil || live.GetAnnotations()[release.NameAnnotation] == "" || IgnoresReleaseName(s.IgnoredMetadata(live)) {
		return false
	}
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return IsEmbeddedHelm(s, entry) && ownsReleaseName(entry)
	})
}

// IgnoresReleaseName reports whether pointers to ignored fields cover the annotation of a Helm release.
// Helm then keeps the annotation even after a complete takeover.
func IgnoresReleaseName(ignored []string) bool {
	marked := map[string]any{"metadata": map[string]any{"annotations": map[string]any{release.NameAnnotation: "name"}}}
	return len(jsonvalue.ExpandAll(marked, ignored)) > 0
}
