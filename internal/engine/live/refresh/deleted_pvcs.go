package refresh

import (
	"context"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// prefetchPVCs starts to list the PVCs of the namespaces in which a workload mounts one. That runs beside the LISTs of
// the other objects, so that an empty plan waits for no further round trip. stop cancels it, and waits for its end.
func (r *refresher) prefetchPVCs(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var lists parallel.WaitGroup
	for _, item := range r.in.Record.Inventory {
		if hasOwnPods(item) && len(loss.MountsIn(item.ID, item.Planned)) > 0 {
			// r.pvcs keeps the result, and also the error, for whoever needs the list.
			lists.Go(func() { _, _, _ = r.pvcs.In(ctx, r.in.Access.Cluster, item.ID.Namespace) })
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

// isDeletedByUs reports whether the provider itself has deleted an object, or is deleting it.
func isDeletedByUs(item record.Item) bool {
	// An apply deletes an object with a purge order when its work is done. The phase alone does not tell, because
	// the hooks of an imported Helm release count as purged although they exist.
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

	// Add the PVCs of the inventory, unless they have a line already because a workload mounts them.
	var gone []string
	for _, item := range r.in.Record.Inventory {
		if item.ID.GroupKind() != object.PVCKind || isDeletedByUs(item) || terminating[item.ID] != "" {
			continue
		}

		// A PVC that the LIST lacks may only have lost its label. It is gone if a read by name has not found it.
		found, wasRead := r.unlisted[item.ID]
		if !wasRead {
			found = live[item.ID]
		}
		switch {
		case found != nil && object.IsGoneOrTerminating(found):
			// It still exists, but has a deletionTimestamp.
			terminating[item.ID] = " " + item.Key + "   is being deleted"
		case found == nil && wasRead && item.Phase != record.DeletionScheduled:
			// A PVC that an unfinished run was about to delete anyway gets no line.
			gone = append(gone, " "+item.Key+"   no longer exists")
		}
	}
	if r.needsRestore() {
		gone = nil // The whole component is lost, and the warning to restore its backup covers them.
	}

	if len(terminating)+len(gone) > 0 {
		warning := deletedPVCsWarning(r.in.Component, slices.Sorted(maps.Values(terminating)), gone)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	}
	return nil
}

// terminatingMounts returns a line of the warning for each terminating PVC that a workload of the component mounts,
// by the PVC's ID. Without permission to list PVCs, there are none.
func (r *refresher) terminatingMounts(ctx context.Context, live observe.LiveObjects) (map[object.ID]string, error) {
	lines := map[object.ID]string{}
	for _, item := range r.in.Record.Inventory {
		if live[item.ID] == nil || !hasOwnPods(item) {
			continue
		}

		for _, mount := range loss.MountsOf(item.ID, live[item.ID].Object) {
			// Each namespace is listed only once. If RBAC forbids that, the list is empty, and there is no error.
			// An access proxy refuses in other words, which arrive as Denied, but mean the same.
			pvcs, _, err := r.pvcs.In(ctx, r.in.Access.Cluster, item.ID.Namespace)
			if err != nil && cluster.ReasonOf(err) != cluster.Denied {
				return nil, err
			}
			maps.Copy(lines, r.terminatingAmong(pvcs, item, mount))
		}
	}
	return lines, nil
}

// terminatingAmong is [refresher.terminatingMounts] for one mount of a workload. pvcs are those of its namespace.
func (r *refresher) terminatingAmong(
	pvcs []metav1.PartialObjectMetadata, item record.Item, mount loss.Mount,
) map[object.ID]string {
	lines := map[object.ID]string{}
	for _, pvc := range pvcs {
		id := object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name}
		if pvc.DeletionTimestamp == nil || !mount.Uses(id) {
			continue
		}

		// The inventory lacks a PVC from volumeClaimTemplates, or one that the user has created by hand.
		if own := r.in.Record.Find(id); own == nil || !isDeletedByUs(*own) {
			// Printed hides the PVC's name if it may come from a secret value.
			name := mount.Printed(id, item.ID, item.Planned)
			lines[id] = fmt.Sprintf(" %s   is being deleted; a volume of %s", name, item.Key)
		}
	}
	return lines
}

// deletedPVCsWarning returns the warning with a line for each PVC. Its advice differs: a terminating PVC still has
// its volume, whereas one that is gone has at best left a Released one.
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
	return fault.Warning{Title: title, Lines: lines, Threat: threat.LostVolume}
}
