package refresh

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// prefetchPVCs lists the PVCs beside the other objects, so that an empty plan waits for no further round trip.
func (r *refresher) prefetchPVCs(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var lists sync.WaitGroup
	for _, item := range r.in.Record.Inventory {
		if hasOwnPods(item) && len(loss.MountsIn(item.ID, item.Planned)) > 0 {
			lists.Go(func() { _, _, _ = r.pvcs.In(ctx, r.in.Access.Cluster, item.ID.Namespace) }) // The lists keep the error, too.
		}
	}
	return func() {
		cancel()
		lists.Wait()
	}
}

// hasOwnPods reports whether the pods of an object, if it has any, are those of the component and meant to last.
func hasOwnPods(item record.Item) bool {
	return !item.OwnedByOthers && !isDeletedByUs(item)
}

// isDeletedByUs asks for the purge order, because the hooks of a Helm release count as purged although they exist.
func isDeletedByUs(item record.Item) bool {
	purgedByApply := item.Purged() && item.PurgeOrder != nil
	return purgedByApply || item.Phase == record.ItemDeleting
}

// warnOfDeletedPVCs names the PVCs that somebody else has deleted, before all other warnings. Such a PVC stays
// while a pod uses it, possibly for weeks, and the next upgrade then destroys its volume.
func (r *refresher) warnOfDeletedPVCs(ctx context.Context, live observe.LiveObjects) error {
	terminating, err := r.terminatingMounts(ctx, live)
	if err != nil {
		return r.in.Access.ConnectionError(err)
	}
	var gone []string
	for _, item := range r.in.Record.Inventory {
		if item.ID.GroupKind() != object.PVCKind || isDeletedByUs(item) || terminating[item.ID] != "" {
			continue
		}
		found, wasRead := r.unlisted[item.ID]
		if !wasRead {
			found = live[item.ID]
		}
		switch {
		case found != nil && isGone(found):
			terminating[item.ID] = " " + item.Key + "   is being deleted"
		case found == nil && wasRead && item.Phase != record.DeletionScheduled:
			gone = append(gone, " "+item.Key+"   no longer exists")
		}
	}
	if r.needsRestore() {
		gone = nil // The warning about the restore covers them.
	}
	if len(terminating)+len(gone) > 0 {
		warning := deletedPVCsWarning(r.in.Component, slices.Sorted(maps.Values(terminating)), gone)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	}
	return nil
}

// terminatingMounts returns a line for each terminating PVC that a workload mounts. Without permission to list
// PVCs, there are none.
func (r *refresher) terminatingMounts(ctx context.Context, live observe.LiveObjects) (map[object.ID]string, error) {
	lines := map[object.ID]string{}
	for _, item := range r.in.Record.Inventory {
		if live[item.ID] == nil || !hasOwnPods(item) {
			continue
		}
		for _, mount := range loss.MountsOf(item.ID, live[item.ID].Object) {
			pvcs, _, err := r.pvcs.In(ctx, r.in.Access.Cluster, item.ID.Namespace)
			// An access proxy refuses in other words than RBAC.
			if err != nil && cluster.ReasonOf(err) != cluster.Denied {
				return nil, err
			}
			for _, pvc := range pvcs {
				id := object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name}
				if pvc.DeletionTimestamp == nil || !mount.Uses(id) {
					continue
				}
				if own := r.in.Record.Find(id); own == nil || !isDeletedByUs(*own) {
					name := mount.Printed(id, item.ID, item.Planned)
					lines[id] = fmt.Sprintf(" %s   is being deleted; a volume of %s", name, item.Key)
				}
			}
		}
	}
	return lines, nil
}

func deletedPVCsWarning(id component.Identity, terminating, gone []string) fault.Warning {
	lines := slices.Concat(terminating, gone)
	count := len(lines)
	if len(terminating) > 0 {
		lines = append(lines, " "+fault.SavePVCAdvice)
	}
	if len(gone) > 0 {
		lines = append(lines,
			" A new PVC does not get the former data by itself. Before you apply, look for a Released volume with kubectl get pv. "+
				"If there is one, follow "+fault.SavePVCGuide+".")
	}
	title := fmt.Sprintf("%s of component %s %s deleted",
		phrase.Counted(count, "PVC", "PVCs"), id, phrase.Plural(count, "has been", "have been"))
	return fault.Warning{Title: title, Lines: lines}
}
