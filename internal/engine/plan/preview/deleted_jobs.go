package preview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

// jobsToRepeat returns the keys of the regular Jobs that a post- hook has deleted, and that this upgrade runs again.
// Helm creates them with each upgrade, and the hook may fail without them. steps are the hooks that the apply runs.
func (h hookHistory) jobsToRepeat(steps []desired.EventHook, wants []*component.Want) (keys []string) {
	if !h.begins {
		// The apply continues an upgrade, whose hook may already have deleted the Job.
		return nil
	}

	for _, want := range wants {
		isRegularJob := want.ID.GroupKind() == object.JobKind && want.Hook == nil && !want.Policies.Reconcile.WritesOnce()
		item := h.items[want.Key]
		// A purged or expired Job runs again only if its manifest changes.
		wasDeleted := item != nil && item.Phase == record.Completed && item.PurgeOrder == nil && !item.Expires

		// A rollback also leaves a Job as Completed, so the phase alone does not tell.
		deletesIt := func(step desired.EventHook) bool {
			return step.Event == "post-upgrade" && decide.RightsOf(step.Want, wants).AreMeantTo("delete", want)
		}
		if isRegularJob && wasDeleted && slices.ContainsFunc(steps, deletesIt) {
			keys = append(keys, want.Key)
		}
	}
	return keys
}
