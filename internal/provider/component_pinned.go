package provider

import (
	"context"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// keepPinnedVersion keeps artifact.revision known in a plan that cannot render, if the source names exactly the
// installed version of a remote chart. Otherwise, any unknown value would replace the resources that the version triggers.
// prior is nil for a create.
func (m *componentModel) keepPinnedVersion(ctx context.Context, state *componentModel, prior *record.Prior) {
	if prior == nil || !m.Artifact.IsUnknown() {
		return
	}
	// Another chart can spell the same version differently. But a takeover always changes source, which Helm does not record.
	if !m.Source.Equal(state.Source) && prior.Private.Release == nil {
		return
	}
	given, _ := m.source(ctx)
	chart, isRemote := given.files.(source.RepositoryChart)
	// path can select a subchart, which has a version of its own.
	hasExactVersion := isRemote && chart.Version != "" && !chart.Reference().Loose
	if !hasExactVersion || !m.Path.IsNull() {
		return
	}
	// After a failed or suspended upgrade, the state has the new source and the former revision.
	installed := prior.Artifact.Revision
	if strings.TrimPrefix(chart.Version, "v") != strings.TrimPrefix(installed, "v") {
		return
	}
	m.Artifact = types.ObjectValueMust(artifactTypes(), map[string]attr.Value{
		"url": types.StringUnknown(), "digest": types.StringUnknown(), "revision": types.StringValue(installed),
	})
}
