package leave

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// sparesDataOf reports whether the data of an object stays. The annotation delete-policy: delete on the object gives it up
// in any case. Otherwise, a destroy deletes only the data that the component has created. An update deletes even that
// only together with a Namespace which has the annotation.
//
// Only the last apply counts. A plan with unknown manifests could not name a loss that the same apply permits.
func (d *decider) sparesDataOf(item record.Item) bool {
	switch {
	case item.AsksForDeletion(), d.Occasion == Resume, d.Occasion == Replace:
		// The latter two have no snapshots, and no plan that could name a loss. Only the live objects tell what has data.
		return false
	case item.Adopted:
		return true
	}
	return !d.Occasion.removesComponent() && !d.disposedNamespaces().Has(item.ID.Namespace)
}

// hasDataToKeep reports whether an object has to stay, so that its data does.
func (d *decider) hasDataToKeep(item record.Item) bool {
	if d.Occasion == Destroy || d.Occasion == Replace {
		// The plan has decided already, and the state can be older than that.
		return slices.Contains(d.Live.UnnamedData, item.ID)
	}
	if !loss.IsDataOwner(item.ID.GroupKind()) || !d.sparesDataOf(item) {
		return false
	}
	live := d.snapshotOf(item)
	return live.HasData() && !live.Gone
}

// findDisposedNamespaces returns the names of the Namespaces that an update deletes, with all that is in them.
func (d *decider) findDisposedNamespaces() sets.Set[string] {
	names := sets.New[string]()
	for key, private := range d.private {
		if !private.AsksForDeletion() || private.OwnedByOthers || d.isDesired(key) || d.MovesTo[key] != "" {
			continue
		}
		if item, err := private.Item(); err == nil && item.ID.GroupKind() == object.NamespaceKind {
			names.Insert(item.ID.Name)
		}
	}
	return names
}

// Protected returns the keys of the state's objects whose data a recreation or a purge may not destroy.
func Protected(prior *record.Prior) sets.Set[string] {
	keys := sets.New[string]()
	for _, item := range prior.Private.Inventory {
		isOwn := !item.OwnedByOthers && !item.IsPatch && prior.Private.MovesTo[item.Key] == ""
		if !isOwn || !item.AsksForDeletion() {
			keys.Insert(item.Key)
		}
	}
	return keys
}

func (d *decider) snapshotOf(item record.Item) loss.Snapshot {
	return SnapshotOf(d.prior, item.Key, item.ID)
}

// SnapshotOf returns an object as the last refresh has seen it. If there was none since the last apply, the
// object is taken to be as state shows it.
func SnapshotOf(prior *record.Prior, key string, id object.ID) loss.Snapshot {
	if seen, found := prior.Private.DataOwners[key]; found {
		return seen
	}
	if !loss.IsDataOwner(id.GroupKind()) || loss.IsCustom(id.GroupKind()) {
		// Other kinds have no data, and the state cannot tell which PVCs a custom resource owns.
		return loss.Snapshot{DataOwner: loss.DataOwner{ID: id}}
	}

	content, _ := object.DecodeCanonical(prior.Objects[key]) // State has no text of a postponed object.
	// An object that the inventory lacks is new, so it has no data yet.
	known := slices.ContainsFunc(prior.Private.Inventory, func(item record.PrivateItem) bool {
		return item.Key == key
	})
	dataOwner := loss.DataOwner{ID: id, Rules: loss.RulesOf(content), Gone: !known}
	dataOwner.AssumePVCs(loss.PVCPrefixes(id.Name, content))
	return loss.Snapshot{DataOwner: dataOwner}
}

// PVCsLeftBy returns the PVCs that outlive a deleted StatefulSet, with names such as "data-db-*". It returns none for
// other objects.
func PVCsLeftBy(prior *record.Prior, item record.Item, lost loss.NamedLosses) (pvcs []object.ID) {
	if item.ID.GroupKind() != object.StatefulSetKind {
		return nil
	}

	set := SnapshotOf(prior, item.Key, item.ID)
	hasNoneToKeep := set.Rules.DeletesPVCs() && len(set.PVCs) == 0
	if hasNoneToKeep || slices.ContainsFunc(set.AllPVCs(), lost.Has) {
		return nil
	}

	for _, mount := range loss.MountsIn(item.ID, prior.Objects[item.Key]) {
		if mount.IsTemplate() {
			pvcs = append(pvcs, mount.PVC)
		}
	}
	return pvcs
}

// NotInherited returns the fates of the objects that a replaced component has, and that its successor lacks. former is the
// private state of the replaced one.
func NotInherited(former record.Private, successor []*component.Want) Fates {
	inherited := sets.New[object.ID]()
	for _, want := range successor {
		inherited.Insert(want.ID)
	}

	prior := &record.Prior{Private: former}
	in := Input{Occasion: Replace, Baseline: record.Baseline{Prior: prior}}
	for _, item := range prior.Items() {
		if inherited.Has(item.ID) {
			continue
		}
		in.Leaving = append(in.Leaving, item)
		if live := SnapshotOf(prior, item.Key, item.ID); live.HasData() {
			in.Live.UnnamedData = append(in.Live.UnnamedData, item.ID)
		}
	}
	return Decide(in)
}
