package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
)

var (
	topicShared = &topic{
		title:    "Component {component} will use {n} existing {CRD|CRDs} without adopting {it|them}",
		closing:  " Existing CRDs are used only if they have everything the component needs. The component neither changes nor deletes them.",
		complete: true,
	}
	topicTypeDeleted = &topic{
		title: "{n} {CRD|CRDs} of component {component} {was|were} deleted outside Terraform",
		closing: " Deleting a CRD also deletes all of its custom resources, including those of other owners. The apply recreates the " +
			"CRD and the custom resources of this component.",
		complete: true,
	}
)

// TypeDeleted reports a CustomResourceDefinition of the component that somebody deleted.
func TypeDeleted(change *decide.Change) []Notice {
	if change.ID.GroupKind() != crd.Kind || change.Recorded == nil || change.Recorded.Planned == "" {
		return nil
	}
	switch {
	case change.Live == nil:
		return noticeOf(topicTypeDeleted, fmt.Sprintf(" %s   it no longer exists", change.ID))
	case change.Live.GetDeletionTimestamp() != nil:
		return noticeOf(topicTypeDeleted, fmt.Sprintf(" %s   it is being deleted: %s", change.ID, diagnosis.WhyTerminating(change.ID, change.Live)))
	}
	return nil
}

// Shared names the definitions that the component begins to share.
func Shared(changes []*decide.Change) []Notice {
	var notices []Notice
	for _, change := range changes {
		if change.SharedWith != "" && (change.Recorded == nil || !change.Recorded.Shared) {
			notices = append(notices, noticeOf(topicShared, fmt.Sprintf(" %s   belongs to %s", change.ID, change.SharedWith))...)
		}
	}
	return notices
}
