package decide

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// UnderPolicy returns the inventory entry of an object that leaves a component with the given
// delete policy. The object stays in the cluster if the component says so now, or said so at the
// last apply, because a mistaken deletion cannot be undone. A policy of the object itself takes
// precedence.
func UnderPolicy(item record.Item, c component.DeletePolicy) record.Item {
	// The item already has the policy of the last apply. DeleteExplicit means that an annotation has set it.
	if !item.DeleteExplicit && c == component.DeleteOrphan {
		item.DeletePolicy = c
	}
	return item
}
