package engine

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
)

// FluxWarnings warns if an active HelmRelease still manages the release that a component takes over. It needs
// no rendering, so it also serves plans with unknown values. prior is nil for a create.
func (e *Engine) FluxWarnings(ctx context.Context, c component.Component, prior *record.Prior) []fault.Warning {
	if prior == nil || prior.Private.Release == nil || e.access.Cluster == nil {
		return nil
	}
	if staysSuspended := c.Suspend && prior.Status == record.StatusSuspended; staysSuspended {
		return nil
	}
	stored := prior.Private.Release
	found, _ := release.Find(ctx, e.access.ProviderCluster(), stored.Namespace, stored.Name) // Refresh and apply report an unreadable release.
	if found == nil {
		return nil
	}
	active := release.ActiveHelmRelease(ctx, e.access.ProviderCluster(), found.FluxLabels())
	if active == "" {
		return nil
	}
	return []fault.Warning{{Title: fmt.Sprintf("Flux can still delete the objects of component %s", c), Lines: []string{fault.FluxAdvice(active)}}}
}
