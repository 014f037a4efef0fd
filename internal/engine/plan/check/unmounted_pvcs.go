package check

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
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
	// change is nil if the workload leaves the manifests, and live if it no longer exists.
	change *decide.Change
	live   *unstructured.Unstructured
	// recorded is its entry in the inventory; nil in an adoption.
	recorded *record.Item
}

// lostMount is a mount whose data the pods no longer see after the apply.
type lostMount struct {
	workload formerWorkload
	mount    loss.Mount
	// pvcs have a volume, and outlive the apply. areAll means that the mount has no other PVCs.
	pvcs   []object.ID
	areAll bool
	// onlyFolder means that the pods keep the PVCs, but get another subPath.
	onlyFolder bool
}

// printed returns one of the PVCs for a message.
func (l lostMount) printed(pvc object.ID) string {
	return l.mount.Printed(pvc, l.workload.id, l.workload.stateJSON)
}

// mountSearch compares the mounts of a component before and after the apply.
type mountSearch struct {
	*findings
	pvcs cluster.PVCLists
	// after has the mounts of each change after the apply.
	after map[*decide.Change]loss.Mounts
	// added are the workloads that the apply creates for the first time.
	added []*decide.Change
}

// findLostMounts finds the data that pods lose although the apply deletes nothing, as when an upgrade renames a
// StatefulSet. It returns an error if pods would start without that data, and leaves all else to [unmountedPVCs].
func (f *findings) findLostMounts(ctx context.Context) (problems []error) {
	s := &mountSearch{findings: f, after: map[*decide.Change]loss.Mounts{}}
	for _, change := range f.changeSet.Changes {
		// A name that is known only at apply could be that of any PVC.
		if preview.HasUnknownMounts(f.request.Preview.Component, change.Want) {
			return nil
		}

		s.after[change] = mountsAfter(f.checker.Access, change)
		// The record lists an object before its first write, but without a text.
		isNew := change.Live == nil && f.live[change.ID] == nil && (change.Recorded == nil || change.Recorded.Planned == "")
		if isNew && change.Hook == nil && isServer(change.Want) {
			s.added = append(s.added, change)
		}
	}

	// One command lets a workload leave all of its volumes, so it gets only one error.
	refused := map[object.ID]bool{}
	for _, lost := range s.find(ctx) {
		if refused[lost.workload.id] {
			continue
		}
		if problem := s.refuseEmptyStart(ctx, lost); problem != nil {
			problems = append(problems, problem)
			refused[lost.workload.id] = true
		} else {
			f.lostMounts = append(f.lostMounts, lost)
		}
	}
	return problems
}

// isServer reports whether an object has pods that keep running, unlike those of a backup.
func isServer(want *component.Want) bool {
	_, hasPods := object.PodTemplateAt(want.ID.GroupKind())
	isCustom := loss.IsCustom(want.ID.GroupKind()) && len(loss.StoragePlaces(want.ID, want.Object.Object)) > 0
	return (hasPods || isCustom) && !want.IsTask() && want.ID.Kind != "CronJob"
}

// find returns the mounts whose PVCs no workload has after the apply, or only with another subPath.
func (s *mountSearch) find(ctx context.Context) (found []lostMount) {
	// all are the mounts after the apply. lasting leaves out those of existing CronJobs.
	var all, lasting loss.Mounts
	for change, mounts := range s.after {
		all = append(all, mounts...)
		// It does not help a database that its nightly backup keeps the PVC.
		if change.ID.Kind != "CronJob" || change.Live == nil {
			lasting = append(lasting, mounts...)
		}
	}

	deleted := s.losses.NamedLosses()
	for _, workload := range s.formerWorkloads() {
		after := lasting
		if workload.id.Kind == "CronJob" {
			// For the PVCs of a CronJob itself, the mounts of CronJobs do count.
			after = all
		}

		for _, mount := range workload.mounts {
			// List the PVCs only if the manifests suggest that the pods lose one. A masked name tells nothing.
			isUnmounted := func(pvc object.ID) bool { return !after.Cover(pvc) }
			onlyFolder := !slices.ContainsFunc(mount.Assumed(), isUnmounted)
			if mount.Masked || onlyFolder && !s.losesFolder(workload, mount) {
				continue
			}

			pvcs, total := pvcsWithData(ctx, s.checker.Access, &s.pvcs, mount)
			pvcs = slices.DeleteFunc(pvcs, func(pvc object.ID) bool {
				// A StatefulSet without replicas counts as using all of its PVCs. The warning cannot wait until it
				// starts again, because no plan knows its former name by then.
				isUsed := mount.Uses(pvc) || mount.HasNoPods
				// A PVC that the apply deletes is in the warning about lost data instead.
				return !isUsed || !onlyFolder && !isUnmounted(pvc) || deleted.Covers(loss.Data{ID: pvc})
			})
			if len(pvcs) > 0 {
				found = append(found, lostMount{
					workload:   workload,
					mount:      mount,
					pvcs:       pvcs,
					areAll:     len(pvcs) == total,
					onlyFolder: onlyFolder,
				})
			}
		}
	}
	return found
}

// successorsOf returns the workloads that can continue the work of a former one: itself, or else the new ones.
func (s *mountSearch) successorsOf(workload formerWorkload) []*decide.Change {
	if workload.change != nil {
		return []*decide.Change{workload.change}
	}
	return s.added
}

// losesFolder reports whether the successors of a workload get another subPath of a PVC to which it writes.
func (s *mountSearch) losesFolder(workload formerWorkload, mount loss.Mount) bool {
	placesIn := func(mounts loss.Mounts) (places loss.Places) {
		for _, other := range mounts {
			if other.Covers(mount.Assumed()[0]) {
				places = append(places, other.Places...)
			}
		}
		return places
	}

	var after loss.Places
	for _, successor := range s.successorsOf(workload) {
		if hasUnknownPlaces(s.request.Preview.Component, successor.Want) {
			return false
		}
		after = append(after, placesIn(s.after[successor])...)
	}
	isMasked := slices.ContainsFunc(mount.Places, func(place loss.Place) bool { return diff.IsHidden(place.Folder[1:]) })
	if mount.ReadOnly || isMasked || !mount.Places.LoseFolder(after) {
		return false
	}

	// If the manifest has not changed, the live subPath is from others, such as a webhook that will set it again.
	hasManifest := workload.recorded != nil && workload.recorded.Planned != ""
	return !hasManifest || !slices.Equal(placesIn(loss.MountsIn(workload.id, workload.stateJSON)), after)
}

// unmountedPVCs warns of the data that pods lose, if [findings.findLostMounts] has not refused that.
func unmountedPVCs(_ context.Context, f *findings) []notice.Notice {
	found := map[object.ID]notice.Unmounted{}
	for _, lost := range f.lostMounts {
		for _, pvc := range lost.pvcs {
			found[pvc] = notice.Unmounted{PVC: lost.printed(pvc), Workload: lost.workload.id, OnlyFolder: lost.onlyFolder}
		}
	}
	return notice.UnmountedPVCs(slices.Collect(maps.Values(found)))
}

// unmountedKeys returns the mounts whose PVCs [unmountedPVCs] names without exception. A key such as "data-db-*" stands
// for all PVCs of a StatefulSet's template.
func (f *findings) unmountedKeys() (keys []string) {
	for _, lost := range f.lostMounts {
		if lost.areAll && !lost.onlyFolder {
			keys = append(keys, lost.mount.PVC.String())
		}
	}
	return keys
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
	add := func(workload formerWorkload, stateJSON string) {
		workload.stateJSON = stateJSON
		if workload.live != nil {
			workload.mounts = loss.MountsOf(workload.id, workload.live.Object)
		} else {
			workload.mounts = loss.MountsIn(workload.id, stateJSON)
		}
		all = append(all, workload)
	}
	for _, change := range f.changeSet.Changes {
		// The change of a replacement has no live object, because the deletion comes first.
		live := cmp.Or(change.Live, f.live[change.ID])
		workload := formerWorkload{id: change.ID, change: change, live: live, recorded: change.Recorded}
		switch {
		case change.Hook != nil && change.IsTask():
			// The Job or Pod of a hook is no lasting user of a PVC.
		case change.Recorded != nil && change.Recorded.Planned != "":
			// The component has applied the object before.
			add(workload, change.Recorded.Planned)
		case change.Live != nil:
			// The object exists, but the record has no text of it, as in an adoption.
			add(workload, f.request.Preview.Planned.Objects[change.Key])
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
			add(formerWorkload{id: item.ID, live: f.live[item.ID], recorded: &item}, item.Planned)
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
