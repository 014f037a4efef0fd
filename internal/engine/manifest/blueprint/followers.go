package blueprint

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// maxFollowers is the number of components that a warning names.
const maxFollowers = 12

// FollowersWarning warns of the components that get a new version of a blueprint only at their next apply, because
// they name no digest. digest is that of the new version. The warning is only a courtesy, so errors are not
// reported, and components whose records the provider cannot read are left out.
func FollowersWarning(ctx context.Context, s *session.Access, id component.Identity, digest string) []fault.Warning {
	if s.Cluster == nil {
		return nil // The cluster is not known yet.
	}

	// The metadata of each component's record says which version of a blueprint it uses.
	headers, err := record.Headers(ctx, s.ProviderCluster(), "")
	if cluster.ReasonOf(err) == cluster.Forbidden {
		// The user may not list Secrets in all namespaces. Try at least that of the blueprint.
		headers, err = record.Headers(ctx, s.ProviderCluster(), id.Namespace)
	}
	if err != nil {
		return nil
	}

	// A component that already has the new version waits for nothing.
	users := slices.DeleteFunc(record.UsersOfBlueprint(id, headers), func(h record.Header) bool {
		return h.Blueprint.Digest == digest
	})
	// Only the record itself says whether a component follows the current version, or names a digest.
	names := slices.Concat(parallel.Collect(ctx, s.Options.Workers, users, func(h record.Header) []string {
		rec, err := record.NewStore(s.ProviderCluster(), h.Namespace, h.Name).Load(ctx)
		if err != nil || rec == nil || rec.Blueprint == nil || !rec.Blueprint.Follows {
			return nil
		}
		return []string{h.String()}
	})...)
	if len(names) == 0 {
		return nil
	}

	return []fault.Warning{{
		Title: fmt.Sprintf("%s the new files of blueprint %s only at %s next apply",
			phrase.Counted(len(names), "component gets", "components get"), id, phrase.Plural(len(names), "its", "their")),
		Lines: slices.Concat(
			[]string{" These components were last applied without source.blueprint.digest:"},
			phrase.Indented("   ", phrase.FirstLines(names, maxFollowers)),
			[]string{
				" Apply their configurations after this run.",
				" To update a component in the same run as its blueprint, set digest = component_blueprint.NAME.digest.",
			}),
	}}
}
