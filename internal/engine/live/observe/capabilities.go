package observe

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Capabilities reads what a chart may ask about the cluster.
func Capabilities(ctx context.Context, s *session.Access) (component.Capabilities, error) {
	version, err := s.ProviderCluster().Catalog.Version(ctx)
	if err != nil {
		return component.Capabilities{}, s.ConnectionError(err)
	}
	versions, err := s.ProviderCluster().Catalog.APIVersions(ctx)
	if err != nil {
		return component.Capabilities{}, s.ConnectionError(err)
	}
	return component.Capabilities{KubeVersion: version, APIVersions: versions}, nil
}
