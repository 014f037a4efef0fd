package engine

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// findFor reads what the cluster knows about a component. If a component was imported from a Helm
// release and has no record yet, findFor creates the record from the release.
func findFor(ctx context.Context, s *session.Access, id component.Identity, prior *record.Prior) (record.Found, error) {
	f, err := record.Find(ctx, s, id)
	if err == nil && f.Record == nil && prior != nil && prior.Private.Release != nil {
		f.Record, err = recordOfRelease(ctx, s, id, f.Owner, prior.Private.Release)
		if f.Record != nil && prior.Private.Instance != "" {
			f.Record.Instance = prior.Private.Instance
		}
	}
	return f, err
}
