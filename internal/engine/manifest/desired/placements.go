package desired

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Placements returns the IDs of the manifests by the IDs that their objects can have in the cluster. Only the cluster
// knows whether a custom resource has a namespace, so both are included. namespace is that of objects without one.
func (s Set) Placements(namespace string) map[object.ID]object.ID {
	ids := map[object.ID]object.ID{}
	if s.Rendered == nil {
		return ids // The plan could not render the source.
	}
	for _, want := range s.Rendered.Wants {
		placed := want.ID
		placed.Namespace = cmp.Or(want.ID.Namespace, namespace)
		ids[placed] = want.ID

		bare := want.ID
		bare.Namespace = ""
		ids[bare] = want.ID
	}
	return ids
}
