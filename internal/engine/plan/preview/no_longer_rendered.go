package preview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// WithNoLongerRendered adds the hooks and purged objects that a chart no longer renders to the planned values
// of the recorded revision.
//
// Some charts render a hook only until it has done its work: a Job that creates a Secret, as long as that
// Secret does not exist. Once the hook is purged, the cluster is the same with and without it. So its
// absence from the manifests is no reason for an apply, and state keeps it until the next revision.
func (p Planned) WithNoLongerRendered(base record.Baseline) Planned {
	p.Objects = maps.Clone(p.Objects)
	p.ManifestDigests = maps.Clone(p.ManifestDigests)
	for _, item := range base.Inventory() {
		_, rendered := p.Objects[item.Key]
		digest, known := base.Prior.Private.ManifestDigests[item.Key]
		needsNoPrune := item.Purged() || isUnprunedHook(item, base.Prior.Private)

		// Only an object of the recorded revision can stay in it: the state must have its digest and its JSON.
		stateJSON := base.Prior.Objects[item.Key]
		inRecordedRevision := known && stateJSON != ""
		if rendered || !needsNoPrune || !inRecordedRevision {
			continue
		}

		p.Objects[item.Key] = stateJSON
		p.ManifestDigests[item.Key] = digest
		p.NoLongerRendered = append(p.NoLongerRendered, item)
	}
	return p
}

// isUnprunedHook reports whether an object is a hook that stays when the chart no longer renders it. Helm never
// prunes hooks, and charts rely on that. A hook does leave if its own annotation asks for the deletion, or if it
// moves to another component.
func isUnprunedHook(item record.Item, private record.Private) bool {
	return item.Hook && !item.AsksForDeletion() && private.MovesTo[item.Key] == ""
}

// keepFormerHooks keeps the hooks that the chart no longer renders among the planned objects, so that they are not
// pruned.
func (d *describer) keepFormerHooks() {
	var prior record.Prior
	if d.Baseline.Prior != nil {
		prior = *d.Baseline.Prior
	}
	private := prior.Private.Items()
	p := &d.Planned
	p.Objects = maps.Clone(p.Objects)

	for _, item := range d.Baseline.Inventory() {
		if !isUnprunedHook(item, prior.Private) || d.isDesired(item.Key) {
			continue
		}

		// A hook that no longer exists is no reason for an apply, so it stays in the state until the next revision.
		// If the state lacks it, forgetting it changes no planned object.
		stateJSON := prior.Objects[item.Key]
		mayForget := p.Revision > prior.Revision || stateJSON == ""
		gone := private[item.Key].Absent && mayForget
		if gone || d.losesCascadeRoot(item.ID) {
			continue
		}

		p.NoLongerRendered = append(p.NoLongerRendered, item)
		if stateJSON != "" {
			p.Objects[item.Key] = stateJSON
		}
	}
}

// losesCascadeRoot reports whether the apply deletes something that takes an object along: its Namespace,
// or a CRD of its API group.
func (d *describer) losesCascadeRoot(id object.ID) bool {
	return slices.ContainsFunc(d.Baseline.Inventory(), func(root record.Item) bool {
		// The name of a CRD is its plural and its group, as in certificates.cert-manager.io.
		_, group, _ := strings.Cut(root.ID.Name, ".")
		definesGroup := root.ID.GroupKind() == crd.Kind && group == id.Group
		holds := root.ID == object.ID{Kind: "Namespace", Name: id.Namespace} || definesGroup
		return holds && d.isDeletedByPrune(root)
	})
}

// isDeletedByPrune reports whether the apply deletes an object because it has left the manifests. A hook does not
// count, because hooks are normally not pruned.
func (d *describer) isDeletedByPrune(item record.Item) bool {
	moves := d.priorOrEmpty().Private.MovesTo[item.Key] != ""
	return !item.Hook && !moves && !d.isDesired(item.Key) && !d.prune().RemovalOf(item).Stays()
}

// containsKey reports whether one of the items has a key.
func containsKey(items []record.Item, key string) bool {
	return slices.ContainsFunc(items, func(item record.Item) bool { return item.Key == key })
}

// Retains reports whether the record keeps an object although the manifests no longer have it.
func (p Planned) Retains(key string) bool {
	return containsKey(p.NoLongerRendered, key) || containsKey(p.Postponed, key)
}
