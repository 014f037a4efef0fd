package notice

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

var topicRemovalsNotInState = &topic{
	title: "Component {component} will delete {n} {object|objects} of an unfinished run",
	closing: " An apply or a deletion that did not finish has left these objects. " +
		`They are neither in the state nor in the manifests, so the overview counts them as "to forget".`,
	complete: true,
}

// RemovalsNotInState names the existing objects that an update prunes although the state lacks them, such as the
// hooks of a deletion that has failed. The overview only counts them. A create names them in its own warning.
func RemovalsNotInState(p preview.Preview, owned leave.Fates) []Notice {
	if p.Baseline.IsCreate() {
		return nil
	}

	var lines []string
	for _, removal := range owned {
		key := removal.Item.Key
		_, inState := p.Baseline.Prior.Objects[key]
		// A postponed object has left the state on purpose: an earlier apply has only delayed its deletion.
		if !inState && !removal.Stays() && !removal.Item.Postponed {
			lines = append(lines, " "+key)
		}
	}

	slices.Sort(lines)
	return noticePerLine(topicRemovalsNotInState, lines)
}
