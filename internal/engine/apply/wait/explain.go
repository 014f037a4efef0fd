package wait

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Explain calls [diagnosis.Explain] for objects that are not ready.
func Explain(
	ctx context.Context, s *session.Access, unready []*Target, around diagnosis.Surroundings,
) diagnosis.Explanation {
	subjects := make([]diagnosis.Unready, len(unready))
	for i, t := range unready {
		subjects[i] = diagnosis.Unready{
			ID:           t.Change.ID,
			UID:          t.UID,
			Live:         t.last,
			Status:       fmt.Sprintf("%s: %s%s", t.Result.State, t.Result.Message, ownTimeoutRemark(s, t)),
			Failed:       t.HasFailed(),
			LastPods:     t.lastPods,
			More:         slices.Concat(ruleLines(t), t.StuckLines()),
			Surroundings: around,
		}
	}
	return diagnosis.Explain(ctx, s, subjects)
}

// ownTimeoutRemark returns a remark if the object has exceeded the limit in its ready-timeout annotation.
func ownTimeoutRemark(s *session.Access, t *Target) string {
	if t.Change.Policies.ReadyTimeout == 0 || s.Now().Before(t.Deadline) {
		return ""
	}
	return fmt.Sprintf(" (exceeded its own ready-timeout of %s)", phrase.ShortDuration(t.Change.Policies.ReadyTimeout))
}
