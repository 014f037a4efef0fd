package record

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// unknownDigest differs from the digest of every manifest.
const unknownDigest = "unknown"

// AppliedDigest returns the digest of the manifest that was last applied to an object of the component. Usually the
// object has it. The item has it if the annotation stays as it is, or if a controller has overwritten it. item may be nil.
func AppliedDigest(s *session.Access, item *Item, live *unstructured.Unstructured) string {
	switch {
	case !KeepsDigest(s, item, live):
		return s.OwnerLabels().DigestOf(live)
	case item.Phase == Scheduled:
		// A killed run may have written the object without recording that.
		return unknownDigest
	}
	return item.Digest
}

// KeepsDigest reports whether only the item, and not the live object, says which manifest was applied.
func KeepsDigest(s *session.Access, item *Item, live *unstructured.Unstructured) bool {
	switch digest := s.OwnerLabels().DigestOf(live); {
	case item == nil:
		return false
	case operators.CopiesAnnotationsToPods(item.ID.GroupKind()):
		return digest != ""
	case digest == item.Digest, !item.WasAppliedTo(s, live):
		return false
	case digest == "":
		return wasTakenOverByController(s, live)
	}
	return isOfControllers(s, live, fieldpath.MakePathOrDie("metadata", "annotations", s.OwnerLabels().Digest()))
}
