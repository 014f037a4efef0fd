package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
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
		needsNoPrune := item.Purged() || leave.IsUnprunedHook(item, base.Prior.Private.MovesTo)

		// Only an object of the recorded revision can stay in it: the state must have its digest and its JSON.
		stateJSON := base.Prior.Objects[item.Key]
		inRecordedRevision := known && stateJSON != ""
		if rendered || !needsNoPrune || !inRecordedRevision {
			continue
		}

		p.Objects[item.Key] = stateJSON
		p.ManifestDigests[item.Key] = digest
		p.Fates = append(slices.Clip(p.Fates), &leave.Fate{Item: item, Action: leave.KeepHook, Reason: leave.FormerHook})
	}
	return p
}
