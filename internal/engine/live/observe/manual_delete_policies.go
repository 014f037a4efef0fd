package observe

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// annotators are the field managers with which people annotate a live object. What Helm or kubectl apply has
// written comes from a manifest, and leaves with it.
var annotators = []string{"kubectl-annotate", "kubectl-edit", "kubectl-patch"}

// ManualDeletePolicies returns the annotations with which somebody protects a live object from deletion. No update removes
// them, unless the annotations of the manifest set the same policy themselves.
func ManualDeletePolicies(s *session.Access, live *unstructured.Unstructured, manifest map[string]string) *fieldpath.Set {
	prefix := s.Options.AnnotationPrefix
	protecting := fieldpath.NewSet()
	explicit, _ := object.Annotation(manifest, prefix, "delete-policy")
	for key, value := range live.GetAnnotations() {
		policy := component.PolicyOn(map[string]string{key: value}, prefix)
		protects := policy.Keeps(true) || policy.Keeps(false)
		_, inManifest := manifest[key]
		overruled := explicit != "" && object.IsOurKey(key, prefix)
		if protects && !inManifest && !overruled {
			protecting.Insert(fieldpath.MakePathOrDie("metadata", "annotations", key))
		}
	}
	if protecting.Empty() {
		return protecting
	}
	ofAnnotators := slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return !slices.Contains(annotators, entry.Manager)
	})
	byHand, err := cluster.FieldsOf(ofAnnotators...)
	if err != nil {
		return protecting // The update reports the unreadable entry.
	}
	return protecting.Intersection(byHand)
}

// withoutProtectors returns an object with the managers of a live one, except those that have only set [ManualDeletePolicies].
// Such a manager stays permanently, and must not cost each plan a rendering.
func withoutProtectors(s *session.Access, live *unstructured.Unstructured) *unstructured.Unstructured {
	manual := ManualDeletePolicies(s, live, nil)
	if manual.Empty() {
		return live
	}
	rest := &unstructured.Unstructured{}
	rest.SetManagedFields(slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		own, err := cluster.FieldsOf(entry)
		return err == nil && own.Leaves().Difference(manual).Empty()
	}))
	return rest
}
