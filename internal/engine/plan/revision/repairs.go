package revision

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// chooseRevisionForRepairs is [Previewer.chooseRevision], but also begins a revision if a repair would undo the work of
// a post- hook, and an upgrade does that work again. Otherwise, a webhook that the hook has closed would fail open.
func (pv Previewer) chooseRevisionForRepairs(ctx context.Context, v preview.Preview) (preview.Preview, error) {
	chosen, err := pv.chooseRevision(ctx, v)
	if err != nil || chosen.Release.Revision != v.Release.Revision {
		return chosen, err
	}
	repaired := chosen.RepairsOfHookEdits()
	if len(repaired) == 0 {
		return chosen, nil
	}

	// Unlike chosen, v sees the present version of Kubernetes.
	v.Baseline = chosen.Baseline
	next, err := pv.renderRevision(ctx, nextRevision(v))
	if IsTemplateFailure(err) || err == nil && !next.EditsAgain(repaired) {
		// No upgrade would bring the edit back.
		return chosen, nil
	}
	return next, err
}
