package notice

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

// Templates that look up an object which the same run creates find nothing when the run is planned,
// and something else later. A plan cannot prevent that, because templates may do anything with what they
// find. So it warns.

// LookupWarnings returns a warning about the objects that the templates of the component look up in vain,
// although this run creates them. Components can be planned in any order, so the plan also warns about
// those that were planned earlier and look up objects of this one.
func LookupWarnings(tracker *moves.Tracker, name string, owner component.Owner, changes []*decide.Change, missed []object.ID) []fault.Warning {
	own := map[object.ID]bool{}
	earlier := map[string][]Notice{}
	for _, change := range changes {
		own[change.ID] = true
		if seeker := tracker.Seeker(moves.ObjectOf(owner, change.ID)); seeker != "" && seeker != owner.ID {
			earlier[seeker] = append(earlier[seeker], lookupNotice(change.ID, name)...)
		}
	}
	var notices []Notice
	for _, id := range missed {
		if own[id] {
			notices = append(notices, lookupNotice(id, name)...)
		} else if getter := tracker.Seek(moves.ObjectOf(owner, id), owner.ID); getter != "" {
			notices = append(notices, lookupNotice(id, moves.ComponentOf(getter))...)
		}
	}
	warnings := Warnings(name, notices)
	for _, seeker := range slices.Sorted(maps.Keys(earlier)) {
		warnings = append(warnings, Warnings(moves.ComponentOf(seeker), earlier[seeker])...)
	}
	return warnings
}

func lookupNotice(id object.ID, creator string) []Notice {
	return noticeOf(topicLookedUp, fmt.Sprintf(" %s   component %s creates it", id, creator))
}
