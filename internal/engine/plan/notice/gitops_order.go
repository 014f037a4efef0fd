package notice

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/order"
)

// isSyncHook reports whether Argo CD applies an object as a hook of each sync.
func (d directives) isSyncHook() bool {
	return d.has(argoHook, "PreSync") || d.has(argoHook, "Sync") || d.has(argoHook, "PostSync")
}

// syncPlace is an object with the time at which Argo CD applies it. Phase and wave are 0 without annotations.
type syncPlace struct {
	*decide.Change
	phase, wave int
	// rank is that of its kind in a wave of the provider.
	rank int
}

// outOfSyncOrder returns the written objects that Argo CD orders and that have no apply-order, if the apply breaks the
// order of one of them. All of them need the annotation then, or a Job would come before its own ServiceAccount.
func outOfSyncOrder(writes []*decide.Change, prefix string) map[*decide.Change]bool {
	var places []syncPlace
	for _, change := range writes {
		d := directivesOf(change.Object)
		place := syncPlace{Change: change, rank: order.RankOf(change.ID.GroupKind())}
		place.wave, _ = strconv.Atoi(d[argoWave]) // It is 0 without a number.
		switch {
		case d.has(argoHook, "PreSync"):
			place.phase = -1
		case d.has(argoHook, "PostSync"):
			place.phase = 1
		case d.has(argoHook, "") && !d.isSyncHook():
			continue // A sync does not apply a hook such as PreDelete or Skip, so it has no place in the order.
		}
		places = append(places, place)
	}

	ordered := map[*decide.Change]bool{}
	broken := false
	for _, place := range places {
		hasSyncOrder := place.phase != 0 || place.wave != 0
		if hasSyncOrder && !hasOurAnnotation(place.Change, prefix, "apply-order") {
			ordered[place.Change] = true
			broken = broken || slices.ContainsFunc(places, func(other syncPlace) bool {
				return place.overtakes(other) || other.overtakes(place)
			})
		}
	}

	if !broken {
		return nil
	}
	return ordered
}

// workloadRank is the first rank whose objects take time to become ready.
var workloadRank = order.RankOf(object.JobKind)

// overtakes reports whether an object waits for another one in Argo CD, but not in this apply. Objects such as
// ConfigMaps and CRDs need no wave, because they are written before all workloads and custom resources.
func (p syncPlace) overtakes(other syncPlace) bool {
	isLaterInArgo := cmp.Or(cmp.Compare(p.phase, other.phase), cmp.Compare(p.wave, other.wave)) > 0
	switch {
	case !isLaterInArgo:
		return false
	case p.Policies.ApplyOrder != other.Policies.ApplyOrder:
		// The provider's waves decide. A reversed order matters only for workloads and later kinds.
		return p.Policies.ApplyOrder < other.Policies.ApplyOrder && max(p.rank, other.rank) >= workloadRank
	}

	// Within one wave, only depends-on makes p wait until the other object is ready.
	return other.rank >= workloadRank && !slices.Contains(p.Policies.DependsOn, other.ID)
}
