package follow

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// StateRejected is the state of an object that the last apply could not write.
const StateRejected = "Rejected"

// Rejections returns why the API server has refused objects of the last apply, by their keys, with secrets masked.
func (s *Snapshot) Rejections() map[string]string {
	// While another run is at work, the rejections are outdated. So are those of a deleted component, whose snapshot
	// has the record from before the deletion. The phase is Ready after a rollback.
	hasEnded := s.Record.Phase == record.Error || s.Record.Phase == record.Ready
	if s.Result == Deleted || !hasEnded {
		return nil
	}

	keys := map[string]string{}
	for _, item := range s.Record.Inventory {
		keys[item.ID.String()] = item.Key
	}
	masked := make(map[string]string, len(s.Record.Rejections))
	for id, text := range s.Record.Rejections {
		// After a rollback, the inventory lacks an object that the apply has tried to add. It is named by its ID.
		masked[cmp.Or(keys[id], id)] = s.Report.SecretParts.Redact(s.access.Clean(text))
	}
	return masked
}

// RejectionLines returns a paragraph about the rejected objects; nil if there are none.
func (s *Snapshot) RejectionLines() []string {
	rejections := s.Rejections()
	if len(rejections) == 0 {
		return nil
	}

	lines := []string{"", "Rejected by the API server:"}
	ids := slices.Sorted(maps.Keys(rejections))
	for i, id := range ids {
		if i == fault.ExplainLimit {
			return append(lines, " and "+phrase.Listed(ids[i:]))
		}
		// Put a message of several lines on one.
		lines = append(lines, " "+id+"   "+strings.Join(strings.Fields(rejections[id]), " "))
	}
	return lines
}
