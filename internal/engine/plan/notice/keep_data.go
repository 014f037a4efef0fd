package notice

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// destroyAdvice says how data survives a destroy. The policy of the component also keeps the passwords.
func destroyAdvice(prefix string) string {
	return ` To keep the data, first apply delete_policy = "Orphan", or the annotation ` + orphanAnnotation(prefix) + "."
}

// pruneAdvice says how data survives a prune. It never advises the policy of the component: after a rename, the former
// database would keep running on its volume, where no later stop or plan sees it.
func pruneAdvice(losses preview.Losses, prefix string) string {
	var sentences []string
	for _, lost := range losses {
		// A loss by a write, such as a recreation, gets other advice elsewhere.
		if lost.Cause == preview.Deletion {
			sentences = append(sentences, howToKeep(lost, prefix))
		}
	}
	slices.Sort(sentences)
	return strings.Join(slices.Compact(sentences), "")
}

// howToKeep returns the advice for one loss. It depends on the object whose deletion destroys the data.
func howToKeep(lost preview.Loss, prefix string) string {
	annotation := orphanAnnotation(prefix) + " (kubectl annotate is enough)."
	kind := lost.DataOwner.GroupKind()
	switch {
	case kind == object.StatefulSetKind:
		return " To keep the PVCs of a StatefulSet, first apply whenDeleted: Retain in its persistentVolumeClaimRetentionPolicy, " +
			"with the former names and version."
	case !object.IsBuiltin(kind.Group):
		return " To keep the PVCs of a custom resource, first give that resource the annotation " + annotation + " It then keeps running."
	case kind == object.PVCKind, kind == object.VolumeKind:
		return " To keep the data of a PVC or PV, first give it the annotation " + annotation
	}
	return " To keep the data in a Namespace or CRD, first give it the annotation " + annotation +
		" Its objects need their own annotation if they leave the manifests."
}

// passwordAdvice names the Secrets that are pruned together with volumes. A database whose volume the user saves
// still expects its password.
func passwordAdvice(losses preview.Losses, removals []*record.Removal, prefix string) string {
	var secrets []string
	for _, removal := range removals {
		if removal.Item.ID.GroupKind() == object.SecretKind && !removal.Orphan {
			secrets = append(secrets, removal.Item.Key)
		}
	}

	if len(secrets) == 0 || !deletesVolumes(losses) {
		return ""
	}
	slices.Sort(secrets)
	return " If the data needs a password from " + phrase.Listed(secrets) +
		", also annotate that Secret with " + orphanAnnotation(prefix) + "."
}

func orphanAnnotation(prefix string) string { return prefix + "/delete-policy: orphan" }
