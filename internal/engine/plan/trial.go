package plan

import (
	"context"
	"maps"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// trial renders a component for the cluster as other components will leave it. Its objects never become
// planned values, because Terraform's two plans do not see the same components.
type trial struct {
	planner Planner
	of      preview.Preview
	future  *desired.Future
	// apis are the new API versions that templates may ask for, and lost those that vanish. Each has its component.
	apis, lost map[string]string
}

func newTrial(pl Planner, v preview.Preview, asks desired.Questions, outlook forecast.Outlook) trial {
	t := trial{planner: pl, of: v, future: &desired.Future{Outlook: outlook}, apis: outlook.APIs(asks.APIs)}
	t.planner.Renderer = pl.Renderer.In(t.future)
	maps.DeleteFunc(t.apis, func(api, _ string) bool {
		return !asks.AsksFor(api) || slices.Contains(v.Release.Capabilities.APIVersions, api)
	})
	t.lost = outlook.LostAPIs(v.Capabilities.APIVersions)
	maps.DeleteFunc(t.lost, func(api, _ string) bool { return !asks.AsksFor(api) || slices.Contains(v.Component.APIVersions, api) })
	return t
}

func (t trial) changesAPIs() bool { return len(t.apis)+len(t.lost) > 0 }

// capabilities returns what the cluster will offer, and further API versions.
func (t trial) capabilities(further ...string) component.Capabilities {
	var adding component.Component
	adding.APIVersions = append(slices.Collect(maps.Keys(t.apis)), further...)
	return desired.VisibleCapabilities(adding, withoutAPIs(t.of.Release.Capabilities, slices.Collect(maps.Keys(t.lost))))
}

func withoutAPIs(capabilities component.Capabilities, apis []string) component.Capabilities {
	capabilities.APIVersions = slices.DeleteFunc(slices.Clone(capabilities.APIVersions), func(api string) bool { return slices.Contains(apis, api) })
	return capabilities
}

// render returns the objects. Its error can quote the secrets of other components.
func (t trial) render(ctx context.Context, furtherAPIs ...string) (desired.Set, error) {
	req := t.of.Request()
	req.Release.Capabilities = t.capabilities(furtherAPIs...)
	if rendered := t.of.Desired.Rendered; rendered != nil {
		req.Release.Generated = rendered.Generated
	}
	return buildWithOwnCRDs(ctx, t.planner.Renderer, req)
}

// concerns reports whether the other components change the answer to one of the queries.
func (t trial) concerns(queries []lookup.Query) bool {
	return slices.ContainsFunc(queries, func(q lookup.Query) bool { return len(t.future.Outlook.Matches(q)) > 0 })
}

// influence returns what the other components do to the objects; nil for nothing.
func (t trial) influence(ctx context.Context, furtherAPIs ...string) *notice.Influence {
	t.of.Release.OnlyNamesShown = true
	set, err := t.render(ctx, furtherAPIs...)
	found := &notice.Influence{Causes: t.causes()}
	if err != nil {
		return found
	}
	found.Added, found.Changed = t.of.Desired.Rendered.Differences(set.Rendered)
	if len(found.Added)+len(found.Changed) == 0 && !t.future.FoundNew {
		return nil
	}
	return found
}

// causes returns what the renderings have seen of other components.
func (t trial) causes() []notice.Cause {
	causes := append(apiCauses(t.apis, "installs"), apiCauses(t.lost, "removes")...)
	for _, match := range t.future.Matches {
		cause := notice.Cause{What: match.ID.String(), Component: match.Component, Does: "writes"}
		if match.Manifest == nil {
			cause.Does = "deletes"
		}
		causes = append(causes, cause)
	}
	return causes
}

// apiCauses omits the kinds of a version that it names.
func apiCauses(apis map[string]string, does string) (causes []notice.Cause) {
	for api, by := range apis {
		if apis[path.Dir(api)] == "" {
			causes = append(causes, notice.Cause{What: api, Component: by, Does: does})
		}
	}
	return causes
}

// estimate returns the expected change; nil if the rendering fails.
func (t trial) estimate(ctx context.Context) *preview.Estimate {
	v, err := t.planner.seeing(t.capabilities()).previewAsIs(ctx, t.of.Request(), nil)
	if err != nil {
		return nil
	}
	// This component does not know which fields of another one are secret.
	return &preview.Estimate{Placeholders: [2]preview.Preview{v, v}, Replaced: redact.New(), OnlyNames: len(t.future.Matches) > 0}
}
