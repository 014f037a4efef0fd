package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
)

var topicTypeDeleted = &topic{
	title: "{n} {CRD|CRDs} of component {component} {was|were} deleted outside Terraform",
	closing: " Deleting a CRD also deletes all of its custom resources, including those of other owners. The apply recreates the " +
		"CRD and the custom resources of this component.",
	complete: true,
}

// TypeDeleted reports a CustomResourceDefinition of the component that somebody deleted.
func TypeDeleted(change *decide.Change) []Notice {
	// A CRD that the component has never applied is simply new.
	if change.ID.GroupKind() != crd.Kind || change.Recorded == nil || change.Recorded.Planned == "" {
		return nil
	}
	switch {
	case change.Live == nil:
		return noticeOf(topicTypeDeleted, fmt.Sprintf(" %s   it no longer exists", change.ID))
	case change.Live.GetDeletionTimestamp() != nil:
		return noticeOf(topicTypeDeleted,
			fmt.Sprintf(" %s   it is being deleted: %s", change.ID, diagnosis.WhyTerminating(change.ID, change.Live)))
	}
	return nil
}
