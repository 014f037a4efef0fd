package notice

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// lostPasswords names the Secrets that a destroy deletes, although the volumes of a StatefulSet that uses them stay.
// The next installation would generate another password for the old data. The lines end the warning about these
// volumes.
func lostPasswords(prefix string, removals []*record.Removal, prior *record.Prior) []string {
	deleted := map[object.ID]bool{}
	for _, removal := range removals {
		deleted[removal.Item.ID] = !removal.Orphan
	}

	var secrets []string
	for _, removal := range removals {
		item := removal.Item
		stateJSON := prior.Objects[removal.Item.Key]
		namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: item.ID.Namespace}
		// Only a deleted StatefulSet whose PVCs stay matters. In a deleted Namespace, they do not stay.
		if removal.Orphan || deleted[namespace] {
			continue
		}
		leavesPVCs := orphansPVCs(prior, item) && len(pvcsThatStay(item, stateJSON)) > 0
		if !leavesPVCs {
			continue
		}

		content, _ := object.DecodeCanonical(stateJSON) // The PVCs have come from this text.
		for _, id := range object.NeededByPods(&unstructured.Unstructured{Object: content}) {
			// The text in the state can lack the namespace.
			id.Namespace = item.ID.Namespace
			if id.GroupKind() == object.SecretKind && deleted[id] {
				secrets = append(secrets, id.String())
				deleted[id] = false // Each Secret is named once.
			}
		}
	}

	if len(secrets) == 0 {
		return nil
	}

	slices.Sort(secrets)
	return []string{
		" The volumes outlive " + strings.Join(secrets, ", ") +
			". If its password was generated, that is lost with the Secret, but a database still expects it.",
		" To keep it, first annotate the Secret with " + prefix +
			"/delete-policy=orphan. To start empty, delete the PVCs after the destroy.",
	}
}
