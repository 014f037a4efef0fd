package refresh

import (
	"context"
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// remains says what exists of a component whose record is lost. Labels do not matter, because a restore can drop them.
type remains struct {
	workload       bool
	customResource bool
	// pvc includes those from the templates of a StatefulSet.
	pvc bool
	// otherData is a PersistentVolume, a PVC that the pods only mount, or one that the user may not list.
	otherData bool
}

// showInstallation reports whether the work of the install hooks may still exist.
func (rest remains) showInstallation() bool {
	return rest.workload || rest.pvc || rest.customResource
}

// findRemains stops at the first workload, because the rest then changes neither the hooks nor the warnings.
func (r *refresher) findRemains(ctx context.Context, live observe.LiveObjects) error {
	for _, item := range r.in.Record.Inventory {
		found := r.remains.fieldFor(item)
		if found == nil || *found {
			continue
		}
		exists, err := r.exists(ctx, item, live)
		if err != nil {
			return err
		}
		*found = exists
		if r.remains.workload {
			return nil
		}
		if isWorkload(item) {
			if err := r.findPVCsOf(ctx, item); err != nil {
				return err
			}
		}
	}
	return nil
}

// fieldFor returns the field that an existing object sets; nil if the object says nothing about data.
func (rest *remains) fieldFor(item record.Item) *bool {
	switch kind := item.ID.GroupKind(); {
	case item.OwnedByOthers:
		return nil
	case isWorkload(item):
		return &rest.workload
	case kind == object.PVCKind:
		return &rest.pvc
	case kind == object.VolumeKind:
		return &rest.otherData
	case loss.IsCustom(kind) && isNamespacedPart(item):
		return &rest.customResource
	}
	return nil
}

// exists also finds an object without the component's label. One of an unreadable kind may exist, so it counts.
func (r *refresher) exists(ctx context.Context, item record.Item, listed observe.LiveObjects) (bool, error) {
	_, isUnreadable := r.result.Unreadable[item.ID.GroupKind()]
	if listed[item.ID] != nil || isUnreadable {
		return true, nil
	}
	live, err := observe.GetItem(ctx, r.in.Access, &item)
	if item.Planned == "" && cluster.ReasonOf(err) == cluster.Forbidden {
		return false, nil // That may be why the object was never applied.
	}
	return live != nil, err
}

// findPVCsOf looks for the PVCs of a workload that no longer exists.
func (r *refresher) findPVCsOf(ctx context.Context, workload record.Item) error {
	mounts := loss.MountsIn(workload.ID, workload.Planned)
	// After a stored refresh, the state no longer has the templates of a missing StatefulSet.
	templatesUnknown := workload.ID.GroupKind() == object.StatefulSetKind && workload.Planned == ""
	if len(mounts) == 0 && !templatesUnknown {
		return nil
	}
	pvcs, allowed, err := r.pvcs.In(ctx, r.in.Access.Cluster, workload.ID.Namespace)
	// An access proxy refuses in other words than RBAC.
	if err != nil && cluster.ReasonOf(err) != cluster.Denied {
		return r.in.Access.ConnectionError(err)
	}
	if err != nil || !allowed {
		r.remains.otherData = true
	}
	ofReplica := regexp.MustCompile("-" + regexp.QuoteMeta(workload.ID.Name) + `-\d+$`)
	for _, pvc := range pvcs {
		isMounted := mounts.Cover(object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name})
		mayBeMounted := isMounted || templatesUnknown
		switch {
		case mayBeMounted && ofReplica.MatchString(pvc.Name):
			r.remains.pvc = true
		case isMounted:
			r.remains.otherData = true
		}
	}
	return nil
}

// isNamespacedPart reports whether an object is a regular one of the component that is lost with its namespace.
func isNamespacedPart(item record.Item) bool {
	return item.Namespaced && !item.Hook && !item.OwnedByOthers
}

// isWorkload leaves out Jobs, because they end.
func isWorkload(item record.Item) bool {
	kind := item.ID.GroupKind()
	return isNamespacedPart(item) && object.ControlsPods(kind) && kind != object.JobKind
}

// isInstallTask reports whether a hook is a Job or a Pod without an upgrade event.
func isInstallTask(hook *record.Item) bool {
	if kind := hook.ID.GroupKind(); kind != object.JobKind && kind != object.PodKind {
		return false
	}
	content, _ := object.DecodeCanonical(hook.Planned) // An unreadable text has no events.
	events, _ := jsonvalue.At(content, "metadata", "annotations", "helm.sh/hook").(string)
	events = strings.ToLower(events)
	return strings.Contains(events, "-install") && !strings.Contains(events, "-upgrade")
}
