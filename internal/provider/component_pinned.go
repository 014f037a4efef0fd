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
// installed version of a remote chart. Users refer to that attribute to replace other resources with each new
// version. If it became unknown with any unknown value, those would be replaced without a reason.
// prior is nil for a create.
func (m *componentModel) keepPinnedVersion(ctx context.Context, state *componentModel, prior *record.Prior) {
	if prior == nil || !m.Artifact.IsUnknown() {
		return // No version is installed, or the plan knows the revision anyway.
	}
	// If the user switches to another chart with the same version, its revision may be v1.2.3 instead of 1.2.3. So the
	// source must be unchanged. The exception is a Helm release that is not taken over yet (Release). Helm does not
	// record the source, so that of the state always differs.
	if !m.hasSourceOf(state) && prior.Private.Release == nil {
		return
	}

	given, _ := m.source(ctx)
	chart, isRemote := given.files.(source.RepositoryChart)
	// A range, such as ~1.2, is "loose", and can lead to a newer version.
	hasExactVersion := isRemote && chart.Version != "" && !chart.Reference().Loose
	// The argument "path" can select a subchart, which has a version of its own.
	if !hasExactVersion || !m.Path.IsNull() {
		return
	}

	// After a failed or suspended upgrade, the state has the new source and the former revision.
	installed := prior.Artifact.Revision
	if strings.TrimPrefix(chart.Version, "v") != strings.TrimPrefix(installed, "v") {
		return
	}

	m.Artifact = types.ObjectValueMust(artifactTypes(), map[string]attr.Value{
		"url":      types.StringUnknown(),
		"digest":   types.StringUnknown(),
		"revision": types.StringValue(installed),
	})
}
