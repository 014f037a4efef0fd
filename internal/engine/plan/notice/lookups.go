package notice

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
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
func Lookups(tracker *moves.Tracker, p preview.Preview, changes []*decide.Change) []Notice {
	var lines []string
	for _, id := range p.Desired.Rendered.Missed {
		if slices.ContainsFunc(changes, func(change *decide.Change) bool { return change.ID == id }) {
			continue // Charts commonly look up their own objects, to keep what the cluster has filled in.
		}
		if creator := tracker.ForeignGainer(moves.ObjectOf(p.Baseline.Owner, id)); creator != "" {
			lines = append(lines, fmt.Sprintf(" %s   component %s creates it", id, moves.ComponentOf(creator)))
		}
	}
	return noticePerLine(topicLookedUp, lines)
}
