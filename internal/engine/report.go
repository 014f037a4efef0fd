package engine

import (
	"context"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
)

// Report returns the health of a component. It changes nothing. An object that was ready still
// counts as ready during the grace period.
func (e *Engine) Report(ctx context.Context, id component.Identity, grace time.Duration) (*health.Report, error) {
	return health.Read(ctx, e.access, id, grace)
}

// Overview is like [Engine.Report] for all components in a namespace or, if it is empty, in the cluster.
func (e *Engine) Overview(ctx context.Context, namespace string, grace time.Duration) ([]*health.Report, error) {
	return health.ReadAll(ctx, e.access, namespace, grace)
}
