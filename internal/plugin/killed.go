package plugin

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// noteKilled marks a record in memory as interrupted if its run has stopped without a result. A run renews a Lease
// while it works, and only that can tell. So a run without a readable Lease counts as running.
func (p *Plugin) noteKilled(ctx context.Context, rec *record.Record) {
	hasResult := rec.Phase == record.Ready || rec.Phase == record.Error
	if hasResult || rec.Reason == record.StatusSuspended { // Nothing is applied to a suspended component.
		return
	}

	_, stale, err := record.NewLease(p.Access, rec.Identity(p.Access)).Peek(ctx)
	if err == nil && stale {
		rec.Reason = record.ReasonInterrupted
	}
}
