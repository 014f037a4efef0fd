package blueprint

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// CurrentVersion returns the digest of the current version of a blueprint; empty if the blueprint
// does not exist.
func (l *Library) CurrentVersion(ctx context.Context, ref component.BlueprintRef) (string, error) {
	if l.Access.Cluster == nil {
		return "", unreadable("Blueprint %s, referenced by %s, cannot be read before the cluster is known.", ref)
	}

	// A component does not say in which storage its blueprint is, so try each.
	for _, store := range l.storesOf(ref.Identity(), "") {
		blueprint, err := store.Load(ctx)
		if cluster.ReasonOf(err) == cluster.Forbidden {
			return "", unreadable("Blueprint %s, referenced by %s, cannot be read: the provider has no permission to read its Secret or object.", ref)
		}
		if err != nil {
			return "", l.Access.ConnectionError(err)
		}
		if blueprint != nil {
			return blueprint.Current(), nil
		}
	}
	return "", nil
}

// VersionFiles returns the files of a version. If this run plans the version, it may not be in the
// cluster yet.
func (l *Library) VersionFiles(ctx context.Context, ref component.BlueprintRef) (map[string]string, error) {
	if planned, ok := l.planned.Load(ref); ok {
		return planned, nil
	}
	if l.Access.Cluster == nil {
		return nil, unreadable("Blueprint %s, referenced by %s, cannot be read before the cluster is known.", ref)
	}

	// A component does not say in which storage its blueprint is, so try each.
	for _, store := range l.storesOf(ref.Identity(), "") {
		files, err := store.LoadVersion(ctx, ref.Digest)
		if err != nil || files != nil {
			return files, l.Access.ConnectionError(err)
		}
	}
	return nil, l.NotFound(ref)
}

// NotFound returns the error for a blueprint or a version that the cluster of a component does not have.
func (l *Library) NotFound(ref component.BlueprintRef) error {
	problem := "does not exist"
	place := "the provider's main cluster"
	argument := ""
	if ref.Digest != "" {
		problem = "does not have the version " + ref.Digest
	}
	if name := l.Access.Options.ClusterName; name != "" {
		// The component sets cluster = NAME. So the advice is to set the same in its component_blueprint.
		place = fmt.Sprintf("cluster %q", name)
		argument = fmt.Sprintf(" with cluster = %q", name)
	}

	return &fault.MissingInputError{
		Field: attribute,
		What: fmt.Sprintf("Blueprint %s, referenced by %s, %s in %s. "+
			"A component reads it from its own cluster. Create it there%s, or refer to the component_blueprint resource that creates it.",
			ref, attribute, problem, place, argument),
	}
}

// unreadable returns the error for a blueprint that cannot be read. The format gets the blueprint and
// the attribute that refers to it.
func unreadable(format string, ref component.BlueprintRef) error {
	return &fault.MissingInputError{Field: attribute, What: fmt.Sprintf(format, ref, attribute)}
}

// attribute is the attribute that refers to a blueprint.
const attribute = "source.blueprint"

// VersionName returns the name of the version with a digest.
func VersionName(name, digest string) string { return record.VersionName(name, digest) }

// MaxNameLength is the maximum length of a blueprint's name.
const MaxNameLength = record.MaxBlueprintName

// CollectVersions deletes previous versions beyond the limit that no component uses. It keeps all of
// them if the provider has no permission to list the components.
func CollectVersions(ctx context.Context, s *session.Access, o Opened, b Blueprint) ([]fault.Warning, error) {
	if len(o.Record.Versions) <= b.HistoryLimit+1 {
		return nil, nil // The limit does not count the current version.
	}

	// The metadata of each component's record says which version it uses.
	headers, err := record.Headers(ctx, s.ProviderCluster(), "")
	if cluster.ReasonOf(err) == cluster.Forbidden {
		return []fault.Warning{{
			Title: fmt.Sprintf("Previous versions of blueprint %s are kept", b.Identity),
			Lines: []string{fmt.Sprintf(" There are more than history_limit = %d. "+
				"The provider cannot find out which of them are in use, because it has no permission to list Secrets in all namespaces.", b.HistoryLimit)},
		}}, nil
	}
	if err != nil {
		return nil, s.ConnectionError(err)
	}

	used := map[string]bool{}
	for _, header := range record.UsersOfBlueprint(b.Identity, headers) {
		used[header.Blueprint.Digest] = true
	}
	kept, dropped := SplitVersions(o.Record.Versions, b.HistoryLimit, used)
	for _, version := range dropped {
		if err := o.Store.DeleteVersion(ctx, version.Digest); err != nil {
			return nil, s.ConnectionError(err)
		}
	}
	if len(dropped) == 0 {
		return nil, nil
	}

	o.Record.Versions = kept
	return nil, Save(ctx, s, o)
}

// SplitVersions separates the versions to keep from those to delete. versions begin with the current one. That one
// stays, and so do the next limit versions, and all whose digests are in used.
func SplitVersions(
	versions []record.BlueprintVersion, limit int, used map[string]bool,
) (kept, dropped []record.BlueprintVersion) {
	for i, version := range versions {
		if i <= limit || used[version.Digest] {
			kept = append(kept, version)
		} else {
			dropped = append(dropped, version)
		}
	}
	return kept, dropped
}
