package leave

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// podUsers are the workloads of the manifests that keep starting new pods.
type podUsers struct {
	// byNeed has them by the objects that their pods refer to.
	byNeed map[object.ID][]*component.Want
	// templates are the volumeClaimTemplates of the StatefulSets among them.
	templates []claimTemplates
}

type claimTemplates struct {
	workload string
	mounts   loss.Mounts
}

func (d *decider) findUsers() podUsers {
	users := podUsers{byNeed: map[object.ID][]*component.Want{}}
	for _, want := range d.Manifests.Wants {
		if want.IsTask() {
			continue // A Job or a Pod does not keep starting new pods.
		}

		id := d.idOf(want)
		for _, needed := range object.NeededByPods(want.Object) {
			needed.Namespace = id.Namespace
			users.byNeed[needed] = append(users.byNeed[needed], want)
		}
		if mounts := loss.MountsOf(id, want.Object.Object); slices.ContainsFunc(mounts, loss.Mount.IsTemplate) {
			users.templates = append(users.templates, claimTemplates{want.Key, mounts})
		}
	}
	return users
}

// workloadRequiring returns the key of a workload whose next pod cannot start without an object, such as a PVC without
// data. It is empty if there is none, or if the user asks for the deletion.
func (d *decider) workloadRequiring(item record.Item) string {
	isAskedFor := item.AsksForDeletion() || d.unwanted.Has(item.Key)
	if d.Occasion != Prune || !object.PodsMayNeed(item.ID) || isAskedFor || item.OwnedByOthers || d.snapshotOf(item).Gone {
		return ""
	}

	users := d.users()
	for _, want := range users.byNeed[item.ID] {
		if object.PodsRequire(want.Object, item.ID) {
			return want.Key
		}
	}
	if item.ID.GroupKind() != object.PVCKind {
		return ""
	}
	for _, templates := range users.templates {
		if templates.mounts.Cover(item.ID) {
			return templates.workload
		}
	}
	return ""
}
