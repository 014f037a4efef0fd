package plan

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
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
	// apis are the new API versions that templates may ask for, with the components that install them.
	apis map[string]string
}

func newTrial(pl Planner, v preview.Preview, asks desired.Questions, outlook forecast.Outlook) trial {
	t := trial{planner: pl, of: v, future: &desired.Future{Outlook: outlook}, apis: outlook.APIs(asks.APIs)}
	t.planner.Renderer = pl.Renderer.In(t.future)
	maps.DeleteFunc(t.apis, func(api, _ string) bool {
		return !asks.AsksFor(api) || slices.Contains(v.Release.Capabilities.APIVersions, api)
	})
	return t
}

// capabilities returns what the cluster will offer, and further API versions.
func (t trial) capabilities(further ...string) component.Capabilities {
	var adding component.Component
	adding.APIVersions = append(slices.Collect(maps.Keys(t.apis)), further...)
	return desired.VisibleCapabilities(adding, t.of.Release.Capabilities)
}

// render returns the objects. Its error can quote the secrets of other components.
func (t trial) render(ctx context.Context, furtherAPIs ...string) (desired.Set, error) {
	req := t.of.Request()
	req.Release.Capabilities = t.capabilities(furtherAPIs...)
	if rendered := t.of.Desired.Rendered; rendered != nil {
		req.Release.Generated = rendered.Generated
	}
	return t.planner.Renderer.Build(ctx, req)
}

// concerns reports whether the other components change the answer to one of the queries.
func (t trial) concerns(queries []forecast.Query) bool {
	return slices.ContainsFunc(queries, func(q forecast.Query) bool { return len(t.future.Outlook.Matches(q)) > 0 })
}

// influence returns what the other components do to the objects; nil for nothing.
func (t trial) influence(ctx context.Context) *notice.Influence {
	set, err := t.render(ctx)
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
func (t trial) causes() (causes []notice.Cause) {
	for api, by := range t.apis {
		if group := api[:strings.LastIndex(api, "/")]; t.apis[group] == "" {
			causes = append(causes, notice.Cause{What: api, Component: by, Does: "installs"})
		}
	}
	for _, match := range t.future.Matches {
		cause := notice.Cause{What: match.ID.String(), Component: match.Component, Does: "writes"}
		if match.Manifest == nil {
			cause.Does = "deletes"
		}
		causes = append(causes, cause)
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
