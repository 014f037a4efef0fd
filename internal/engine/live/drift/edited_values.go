package drift

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// HasEditedValues reports whether a client such as kubectl has given a field of a manifest another value.
// ignored are the patterns of ignore_fields, whose values no write resets.
func HasEditedValues(s *session.Access, manifest, live *unstructured.Unstructured, ignored []string) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		if !s.Managers().EditsByHand(entry) {
			return false
		}
		owned, err := cluster.FieldsOf(entry)
		if err != nil {
			return false
		}

		applied := jsonvalue.Without(manifest.Object, ignored)
		edited := fields.Filter(owned.Leaves(), func(path fieldpath.Path) bool {
			wanted, isApplied := fields.At(applied, path)
			value, _ := fields.At(live.Object, path)
			return isApplied && !reflect.DeepEqual(wanted, value)
		})
		return !edited.Empty()
	})
}
