package record

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// unknownDigest differs from the digest of every manifest.
const unknownDigest = "unknown"

// AppliedDigest returns the digest of the manifest that was last applied to an object of the component. Usually an
// annotation of the live object has it. In the cases of [OnlyItemHasDigest], the record's item has it instead.
// item is nil if the inventory lacks the object.
func AppliedDigest(access *session.Access, item *Item, live *unstructured.Unstructured) string {
	switch {
	case !OnlyItemHasDigest(access, item, live):
		// This case includes a nil item, so it comes first.
		return access.OwnerLabels().DigestOf(live)
	case item.Phase == Scheduled:
		// An apply was about to write the object. If it was killed, it may have done so without recording that.
		return unknownDigest
	}
	return item.Digest
}

// OnlyItemHasDigest reports whether only the item, and not the annotation of the live object, says which manifest
// was applied. Either the provider does not update that annotation, or a controller has changed it.
func OnlyItemHasDigest(access *session.Access, item *Item, live *unstructured.Unstructured) bool {
	// The order matters: an annotation that is never updated differs from the item without any controller's doing.
	switch digest := access.OwnerLabels().DigestOf(live); {
	case item == nil:
		// The inventory lacks the object, so there is only the annotation.
		return false
	case operators.CopiesAnnotationsToPods(item.ID.GroupKind()):
		// The operator of a Gateway, for example, copies annotations into its pods, so a new digest would restart them.
		// The provider therefore never updates a digest that such an object already has.
		return digest != ""
	case digest == item.Digest, !item.WasAppliedTo(access, live):
		// Both say the same, or the item does not describe this object, which somebody may have recreated.
		return false
	case digest == "":
		// The managed fields do not tell who has removed the annotation. A controller that now owns the object
		// is the likely one.
		return wasTakenOverByController(access, live)
	}

	// The digests differ. The annotation counts if the provider has written it, as in a run that was then killed.
	// It does not if a controller has overwritten it.
	return onlyControllersManage(access, live,
		fieldpath.MakePathOrDie("metadata", "annotations", access.OwnerLabels().Digest()))
}
