package refresh

import (
	"context"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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
	// pvc is a PVC of the inventory, or one from the volumeClaimTemplates of a StatefulSet.
	pvc bool
	// otherData is a PersistentVolume, a PVC that the pods only mount, or one that the user may not list.
	otherData bool
	// unshown are the objects of the component that exist, but get no JSON in the state; see [refresher.findUnshown].
	unshown map[object.ID]bool
}

// showInstallation reports whether the remains show that the component is still installed. The work of its install
// hooks, such as an initialized database, may then still exist.
func (rest remains) showInstallation() bool {
	return rest.workload || rest.pvc || rest.customResource
}

// hasSurvived reports whether the component was ready once, and workloads or data have outlived its record. The next
// apply is then no new installation. So it does not run install hooks, such as a Job that initializes a database.
func (r *refresher) hasSurvived() bool {
	return r.in.Prior.Private.Installed && r.remains.showInstallation()
}

// isGone returns [Result.Gone], once all objects are compared.
func (r *refresher) isGone() bool {
	return r.in.Lost && len(r.result.StateJSON) == 0 && len(r.remains.unshown) == 0 && !record.TakingOver(r.in.Record)
}

// findRemains fills r.remains for a component whose record is lost. They decide whether the next apply may run
// install hooks, and whether the user is told to restore a backup first.
func (r *refresher) findRemains(ctx context.Context, live observe.LiveObjects) error {
	for _, item := range r.in.Record.Inventory {
		found := r.remains.fieldFor(item)
		if found == nil || *found {
			// The object does not count, or another one of its sort is known to exist.
			continue
		}

		exists, err := r.exists(ctx, item, live)
		if err != nil {
			return err
		}
		*found = exists

		if r.remains.workload {
			// One workload is enough. The rest would change neither the hooks nor the warnings.
			return nil
		}
		if isWorkload(item) {
			// This workload is gone, but its PVCs may have outlived it.
			if err := r.findPVCsOf(ctx, item); err != nil {
				return err
			}
		}
	}
	return nil
}

// findUnshown looks for the objects that still belong to a component whose record is lost, although the state does not
// show them. For example, a suspended create resumes a failed one, and stores no JSON of the objects that this has
// applied. listed are the objects that the refresh has read so far.
func (r *refresher) findUnshown(ctx context.Context, listed observe.LiveObjects) error {
	items := slices.DeleteFunc(slices.Clone(r.in.Record.Inventory), func(item record.Item) bool {
		return item.Planned != ""
	})
	// A missing permission may be the very reason why an object was never applied, so it counts as absent.
	labelled, unreadable, err := observe.ListAvailable(ctx, r.in.Access, r.in.Owner, items, observe.LeaveOut)
	if err != nil {
		return err
	}

	r.noteUnshown(listed, labelled, unreadable)
	return nil
}

// noteUnshown decides for [refresher.findUnshown]. labelled are the live objects of the items without JSON.
func (r *refresher) noteUnshown(listed, labelled observe.LiveObjects, unreadable observe.Unreadable) {
	r.remains.unshown = map[object.ID]bool{}
	for _, item := range r.in.Record.Inventory {
		// If a kind cannot be read now, as when its conversion webhook is down, the object may well exist.
		mayExist := !object.IsGoneOrTerminating(labelled[item.ID]) || unreadable[item.ID.GroupKind()] != nil
		awaitsTakeover := observe.BelongsToRelease(r.in.Access, listed[item.ID], r.in.Record)
		if (item.Planned == "" && mayExist) || awaitsTakeover {
			r.remains.unshown[item.ID] = true
		}
	}
}

// fieldFor returns the field that becomes true if an object exists; nil if the object says nothing about data.
func (rest *remains) fieldFor(item record.Item) *bool {
	switch kind := item.ID.GroupKind(); {
	case item.OwnedByOthers:
		// This comes first: whatever its kind, such an object also exists without the component.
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

// exists reports whether the object of an item exists, also without the component's label. listed are the objects
// that need no request, and may be nil.
func (r *refresher) exists(ctx context.Context, item record.Item, listed observe.LiveObjects) (bool, error) {
	// If a kind cannot be read now, as when its conversion webhook is down, the object may well exist.
	_, isUnreadable := r.result.Unreadable[item.ID.GroupKind()]
	if listed[item.ID] != nil || isUnreadable {
		return true, nil
	}

	live, err := observe.GetItem(ctx, r.in.Access, &item)
	if item.Planned == "" && cluster.ReasonOf(err) == cluster.Forbidden {
		// The state has no JSON of the object, and the missing permission may be why it was never applied.
		return false, nil
	}
	return live != nil, err
}

// findPVCsOf looks for the PVCs of a workload that no longer exists, and notes them in r.remains.
func (r *refresher) findPVCsOf(ctx context.Context, workload record.Item) error {
	if len(loss.MountsIn(workload.ID, workload.Planned)) == 0 && !hasUnknownTemplates(workload) {
		return nil
	}

	// If RBAC forbids the LIST, allowed is false. An access proxy refuses in other words, which arrive as Denied.
	pvcs, allowed, err := r.pvcs.In(ctx, r.in.Access.Cluster, workload.ID.Namespace)
	if err != nil && cluster.ReasonOf(err) != cluster.Denied {
		return r.in.Access.ConnectionError(err)
	}
	if err != nil || !allowed {
		// The PVCs cannot be listed, so they may exist.
		r.remains.otherData = true
	}

	r.remains.notePVCs(workload, pvcs)
	return nil
}

// hasUnknownTemplates reports whether the state has lost the volumeClaimTemplates of a StatefulSet. That happens if
// "apply -refresh-only" finds it missing.
func hasUnknownTemplates(workload record.Item) bool {
	return workload.ID.GroupKind() == object.StatefulSetKind && workload.Planned == ""
}

// notePVCs notes those PVCs of a namespace that belong to a workload.
func (rest *remains) notePVCs(workload record.Item, pvcs []metav1.PartialObjectMetadata) {
	mounts := loss.MountsIn(workload.ID, workload.Planned)

	// A StatefulSet names its PVCs TEMPLATE-STATEFULSET-ORDINAL, such as data-db-0.
	ofReplica := regexp.MustCompile("-" + regexp.QuoteMeta(workload.ID.Name) + `-\d+$`)
	for _, pvc := range pvcs {
		isMounted := mounts.Cover(object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name})
		mayBeMounted := isMounted || hasUnknownTemplates(workload)
		switch {
		case mayBeMounted && ofReplica.MatchString(pvc.Name):
			rest.pvc = true
		case isMounted:
			// Any other PVC may be one that the user has created beforehand, so it shows no installation.
			rest.otherData = true
		}
	}
}

// isNamespacedPart reports whether an object is a regular one of the component that is lost with its namespace.
func isNamespacedPart(item record.Item) bool {
	return item.Namespaced && !item.Hook && !item.OwnedByOthers
}

// isWorkload reports whether an object is a regular one of the component that runs pods, such as a Deployment.
// Jobs do not count, because they end.
func isWorkload(item record.Item) bool {
	kind := item.ID.GroupKind()
	return isNamespacedPart(item) && object.ControlsPods(kind) && kind != object.JobKind
}

// isInstallTask reports whether a Helm hook is a Job or a Pod that runs in an installation, but not in an upgrade.
func isInstallTask(hook *record.Item) bool {
	if kind := hook.ID.GroupKind(); kind != object.JobKind && kind != object.PodKind {
		return false
	}

	content, _ := object.DecodeCanonical(hook.Planned) // Unreadable JSON has no events.
	events, _ := jsonvalue.At(content, "metadata", "annotations", "helm.sh/hook").(string)
	events = strings.ToLower(events)
	return strings.Contains(events, "-install") && !strings.Contains(events, "-upgrade")
}
