package notice

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

var topicLookedUp = &topic{
	title: "Templates of component {component} look up {n} {object|objects} too early",
	closing: " The templates do not find the objects, because this run creates them later. " +
		"The next plan can show changes, and the apply can fail because its plan is stale. " +
		"To use a value of such an object, export it. Outside Helm charts, mustLookup waits for the object.",
}

// Lookups names the objects that the templates of the component look up in vain, although another component of
// this run creates them.
//
// The templates find something else later. A plan cannot prevent that, because they may do anything with it.
// Components can be planned in any order, so it also warns about earlier ones that look up objects of this one.
func Lookups(tracker *moves.Tracker, p preview.Preview, changes []*decide.Change) []Notice {
	name, owner := p.Component.String(), p.Baseline.Owner
	own := map[object.ID]bool{}
	earlier := map[string][]Notice{}
	for _, change := range changes {
		own[change.ID] = true
		if seeker := tracker.Seeker(moves.ObjectOf(owner, change.ID)); seeker != "" && seeker != owner.ID {
			earlier[seeker] = append(earlier[seeker], lookupNotice(change.ID, name)...)
		}
	}
	var notices []Notice
	for _, id := range p.Desired.Rendered.Missed {
		if own[id] {
			continue // Charts commonly look up their own objects, to keep what the cluster has filled in.
		}
		if getter := tracker.Seek(moves.ObjectOf(owner, id), owner.ID); getter != "" {
			notices = append(notices, lookupNotice(id, moves.ComponentOf(getter))...)
		}
	}
	for _, seeker := range slices.Sorted(maps.Keys(earlier)) {
		notices = append(notices, whole(topicLookedUp, Warnings(moves.ComponentOf(seeker), earlier[seeker])...)...)
	}
	return notices
}

func lookupNotice(id object.ID, creator string) []Notice {
	return noticeOf(topicLookedUp, fmt.Sprintf(" %s   component %s creates it", id, creator))
}
