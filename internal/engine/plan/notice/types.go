package notice

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// FieldsLost lists the versions and fields that the instances of a type lose when its
// definition changes. The plan itself does not show that, because it folds schemas. Without
// instances nothing is lost.
func FieldsLost(ctx context.Context, s *session.Access, change *decide.Change) []Notice {
	if change.ID.GroupKind() != crd.Kind || change.Live == nil || change.Action != decide.Update && change.Action != decide.Adopt {
		return nil
	}
	lost := crd.Losses(change.Live, change.Object)
	if len(lost) == 0 {
		return nil
	}
	instances := observe.InstancesOf(ctx, s, change.Live)
	if len(instances) == 0 {
		return nil
	}
	lines := []string{fmt.Sprintf(" %s   %s: %s", change.ID, fault.Counted(len(instances), "instance", "instances"), fault.Listed(instances))}
	for _, line := range lost {
		lines = append(lines, "     "+line)
	}
	return noticeOf(topicFieldsLost, lines...)
}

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
