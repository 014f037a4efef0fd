package preview

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// LeaveInput returns what [leave.Decide] needs to know about the apply, apart from the objects that leave.
func (p Preview) LeaveInput() leave.Input {
	in := leave.Input{
		Occasion:  leave.Resume,
		Baseline:  p.Baseline,
		Component: p.Component,
		Manifests: leave.Manifests{Objects: p.Planned.Objects},
	}
	if rendered := p.Desired.Rendered; rendered != nil {
		in.Manifests.Wants = rendered.Wants
		in.Manifests.Awaited = rendered.Awaited
		in.Manifests.Unwanted = rendered.Unwanted
		in.Manifests.Generated = p.Desired.GeneratedValues()
	}
	if !p.Baseline.IsCreate() {
		in.Occasion = leave.Prune
		in.MovesTo = p.Baseline.Prior.Private.MovesTo
	}
	return in
}

// leavingItems returns the objects that the planned values no longer have, as the state knows them. A killed apply can
// have left others, which only the record knows.
func (p Preview) leavingItems() (items []record.Item) {
	seen := sets.KeySet(p.Planned.Objects)
	if p.Baseline.CreateFindsRecord() {
		// The key of a custom resource can lack its namespace, which may not be the one of the record.
		placed := p.Desired.Placements(p.Component.ObjectNamespace())
		for _, item := range p.Baseline.Inventory() {
			if _, isPlaced := placed[item.ID]; !isPlaced {
				seen.Delete(item.Key)
			}
		}
	}

	for _, hook := range p.Planned.Fates.With(leave.KeepHook) {
		seen.Insert(hook.Item.Key) // It has its fate already.
	}

	add := func(inventory []record.Item) {
		for _, item := range inventory {
			if !seen.Has(item.Key) {
				seen.Insert(item.Key)
				items = append(items, item)
			}
		}
	}

	// In most plans, nothing leaves, and decoding the objects of the state is slow.
	leaves := func(item record.PrivateItem) bool { return !seen.Has(item.Key) }
	if prior := p.Baseline.Prior; prior != nil && slices.ContainsFunc(prior.Private.Inventory, leaves) {
		add(prior.Items())
	}
	add(p.Baseline.Inventory())

	// Without private state and without the cluster, only the key is known.
	for _, key := range sets.List(sets.KeySet(p.Baseline.PriorObjects()).Difference(seen)) {
		id, _ := object.ParseID(key)
		items = append(items, record.Item{Key: key, ID: id})
	}
	return items
}

// decideFates sets the fates of the objects that leave. The state keeps the former hooks among them.
func (d *describer) decideFates(endsPostponements bool) {
	prior := d.priorOrEmpty()
	in := d.leaving
	in.Retention = &leave.Retention{IsNewRevision: d.Planned.Revision > prior.Revision, EndsPostponements: endsPostponements}
	fates := leave.Decide(in)

	d.Planned.Fates = slices.Concat(d.keptHooks, fates)
	d.Planned.Objects = maps.Clone(d.Planned.Objects)
	for _, hook := range fates.With(leave.KeepHook) {
		if stateJSON := prior.Objects[hook.Item.Key]; stateJSON != "" {
			d.Planned.Objects[hook.Item.Key] = stateJSON
		}
	}
}

// endPostponements lets this apply delete the postponed objects that no pod reads any more. It reports whether there are any.
func (d *describer) endPostponements() bool {
	before := len(d.Planned.Fates.With(leave.Postpone))
	if before == 0 {
		return false
	}
	d.decideFates(true)
	return len(d.Planned.Fates.With(leave.Postpone)) < before
}

// postponedEntry returns the entry of an object whose deletion this apply postpones.
func (d *describer) postponedEntry(item *record.Item) overview.Entry {
	entry := overview.Entry{Verb: overview.KeptForPods, Apply: d.Planned.Apply}
	if awaitsHelmTakeover(d.Baseline, item) {
		entry.Verb = overview.KeptAndTakenOver
	}
	return entry
}

// removedKeys returns the sorted keys of the objects that leave the component with this apply. The
// orphaned ones stay in the cluster. The gone ones were cleaned up when their work was done, as with hook-succeeded.
func (p Planned) removedKeys(base record.Baseline) (deleted, orphaned, gone []string) {
	if base.IsCreate() || len(p.Fates) == 0 {
		return nil, nil, nil
	}

	private := base.Prior.Private.Items()
	for _, fate := range p.Fates {
		key := fate.Item.Key
		// An object whose deletion an earlier apply has postponed is in private state only.
		_, inState := base.Prior.Objects[key]
		switch {
		case fate.IsRetained(), !inState && !private[key].Postponed:
			// See countForgotten for the latter.
		case fate.IsGone:
			gone = append(gone, key) // No policy can keep it in the cluster.
		case fate.Stays():
			orphaned = append(orphaned, key)
		default:
			deleted = append(deleted, key)
		}
	}

	slices.Sort(deleted)
	slices.Sort(orphaned)
	slices.Sort(gone)
	return deleted, orphaned, gone
}

// Retained returns the keys of the objects that the record keeps, although the manifests no longer have them.
func (p Planned) Retained() sets.Set[string] {
	return sets.KeySet(p.Fates.Where((*leave.Fate).IsRetained).ByKey())
}
