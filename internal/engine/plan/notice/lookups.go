package notice

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

var topicLookedUp = &topic{
	title: "Templates of component {component} look up {n} {object|objects} too early",
	closing: " The templates do not find the objects, because this run creates them later. " +
		"The next plan can show changes, and the apply can fail because its plan is stale. " +
		"To use a value of such an object, export it. Outside Helm charts, mustLookup waits for the object.",
}

// Lookups names the objects that the templates of the component look up in vain, although a component of another
// provider configuration creates them. Each configuration has its own process, so the rendering could not take that
// component's objects into account.
func Lookups(f Findings) []Notice {
	var lines []string
	for _, id := range f.Preview.Desired.Rendered.Missed {
		if slices.ContainsFunc(f.Changes, func(change *decide.Change) bool { return change.ID == id }) {
			continue // Charts commonly look up their own objects, to keep what the cluster has filled in.
		}
		if creator := f.Peers.Moves.ForeignGainer(moves.ObjectOf(f.Preview.Baseline.Owner, id)); creator != "" {
			lines = append(lines, fmt.Sprintf(" %s   component %s creates it", id, moves.ComponentOf(creator)))
		}
	}
	return noticePerLine(topicLookedUp, lines)
}
