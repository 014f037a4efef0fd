package check

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// formerWorkload is a workload before the apply.
type formerWorkload struct {
	id object.ID
	// stateJSON is its text with the masks of a plan.
	stateJSON string
	mounts    loss.Mounts
}

// unmountedPVCs names the PVCs that no workload mounts after the apply.
// If an upgrade renames a StatefulSet, nothing is deleted, and yet the database starts empty.
func unmountedPVCs(ctx context.Context, f *findings) []notice.Notice {
	// all are the mounts after the apply. lasting leaves out those of existing CronJobs.
	var all, lasting loss.Mounts
	for _, change := range f.changeSet.Changes {
		// A name that is known only at apply could be that of any PVC.
		if preview.HasUnknownMounts(f.request.Preview.Component, change.Want) {
			return nil
		}

		mounts := mountsAfter(f.checker.Access, change)
		all = append(all, mounts...)
		// It does not help a database that its nightly backup keeps the PVC.
		if change.ID.Kind != "CronJob" || change.Live == nil {
			lasting = append(lasting, mounts...)
		}
	}

	deleted := f.losses.NamedLosses()
	var lists cluster.PVCLists
	found := map[object.ID]notice.Unmounted{}
	for _, workload := range f.formerWorkloads() {
		after := lasting
		if workload.id.Kind == "CronJob" {
			// For the PVCs of a CronJob itself, the mounts of CronJobs do count.
			after = all
		}

		for _, mount := range workload.mounts {
			// List the PVCs only if the manifests suggest that one of them loses its mount. A masked name tells nothing.
			losesMount := func(pvc object.ID) bool { return !after.Cover(pvc) }
			if mount.Masked || !slices.ContainsFunc(mount.Assumed(), losesMount) {
				continue
			}

			pvcs, total := pvcsWithData(ctx, f.checker.Access, &lists, mount)
			lost := slices.DeleteFunc(pvcs, func(pvc object.ID) bool {
				// A StatefulSet without replicas counts as using all of its PVCs. The warning cannot wait until it
				// starts again, because no plan knows its former name by then.
				isUsed := mount.Uses(pvc) || mount.HasNoPods
				// A PVC that the apply deletes is in the warning about lost data instead.
				return !isUsed || after.Cover(pvc) || deleted.Covers(loss.Data{ID: pvc})
			})
			for _, pvc := range lost {
				found[pvc] = notice.Unmounted{
					PVC:      mount.Printed(pvc, workload.id, workload.stateJSON),
					Workload: workload.id,
				}
			}
			// This warning names all PVCs of the mount, so stayingObjects need not name them again.
			if len(lost) > 0 && len(lost) == total {
				f.unmountedKeys = append(f.unmountedKeys, mount.PVC.String())
			}
		}
	}
	return notice.UnmountedPVCs(slices.Collect(maps.Values(found)))
}

// mountsAfter returns what a workload mounts after its change. Besides those of its manifest, it keeps the volumes
// that ignore_fields covers, or that a controller has added.
func mountsAfter(s *session.Access, change *decide.Change) loss.Mounts {
	if change.Hook != nil && change.IsTask() {
		return nil // The Job or Pod of a hook ends with its run.
	}

	mounts := loss.MountsOf(change.ID, change.Object.Object)
	if change.Live == nil {
		return mounts
	}

	live := loss.MountsOf(change.ID, change.Live.Object)
	if change.Action() == decide.Keep || change.KeepsContent() || change.IsOwnedByOthers() {
		return live // The apply does not write the whole manifest, so the live mounts stay.
	}

	staying := slices.DeleteFunc(live, func(mount loss.Mount) bool { return !send.KeepsMount(s, change, mount) })
	return append(mounts, staying...)
}

// formerWorkloads returns the objects as they are before the apply, with their mounts. It leaves out those that
// move to another component, and the Jobs of hooks.
func (f *findings) formerWorkloads() (all []formerWorkload) {
	add := func(id object.ID, live *unstructured.Unstructured, stateJSON string) {
		mounts := loss.MountsIn(id, stateJSON)
		if live != nil {
			mounts = loss.MountsOf(id, live.Object)
		}

		all = append(all, formerWorkload{id, stateJSON, mounts})
	}
	for _, change := range f.changeSet.Changes {
		switch {
		case change.Hook != nil && change.IsTask():
			// The Job or Pod of a hook is no lasting user of a PVC.
		case change.Recorded != nil && change.Recorded.Planned != "":
			// The component has applied the object before.
			add(change.ID, change.Live, change.Recorded.Planned)
		case change.Live != nil:
			// The object exists, but the record has no text of it, as in an adoption.
			add(change.ID, change.Live, f.request.Preview.Planned.Objects[change.Key])
		}
	}

	prior := f.request.Preview.Baseline.Prior
	addsObjects := slices.ContainsFunc(f.changeSet.Changes, func(change *decide.Change) bool {
		return change.Recorded == nil && change.Hook == nil
	})

	for _, removal := range f.changeSet.Removals {
		item := removal.Item
		moves := prior != nil && prior.Private.MovesTo[item.Key] != ""

		// An orphan that keeps running is the first step of a move in two runs, and needs no warning. But it may be a
		// rename if the apply adds objects, or if a failed apply has already scheduled this removal.
		onlyOrphaned := removal.Stays() && !addsObjects && item.Phase != record.DeletionScheduled
		// MayBeAbsent is true of a purged object, and of a finished Job that expires.
		isLastingOwnObject := !item.OwnedByOthers && !item.Hook && !item.MayBeAbsent()
		if isLastingOwnObject && !moves && !onlyOrphaned {
			add(item.ID, f.live[item.ID], item.Planned)
		}
	}
	return all
}

// boundAnnotation is on each PVC that has ever had a volume.
const boundAnnotation = "pv.kubernetes.io/bind-completed"

// pvcsWithData returns the PVCs of a mount that have a volume, and the number of all its PVCs.
// If they cannot be listed, it trusts the workload.
func pvcsWithData(
	ctx context.Context, s *session.Access, lists *cluster.PVCLists, mount loss.Mount,
) (ids []object.ID, total int) {
	pvcs, allowed, err := lists.In(ctx, s.Cluster, mount.PVC.Namespace)
	if err != nil || !allowed {
		return mount.Assumed(), len(mount.Assumed())
	}

	for _, pvc := range pvcs {
		id := object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name}
		if !mount.Covers(id) {
			continue
		}

		total++
		if pvc.DeletionTimestamp == nil && pvc.Annotations[boundAnnotation] != "" {
			ids = append(ids, id)
		}
	}
	return ids, total
}
