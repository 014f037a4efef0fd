package engine

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Import finds a component that is not in state, and returns what private state has to keep until
// the next refresh. That is the inventory of its record, or else of its labelled objects. Its data counts as
// adopted. Import changes nothing.
func (e *Engine) Import(ctx context.Context, id component.Identity) (record.Private, error) {
	found, err := record.Find(ctx, e.access, id)
	if err != nil {
		return record.Private{}, err
	}
	if found.Record != nil {
		// The refresh that follows reads the record. The import only fails if another run is changing the component.
		record.AdoptData(found.Record.Inventory)
		private := record.Private{Inventory: record.PrivateOf(found.Record, found.ClusterID).Inventory}
		return private, record.NewLease(e.access, id).FailIfHeld(ctx)
	}

	// The record is lost, or has never existed. partial means that permissions have limited the search for objects.
	items, partial, err := observe.FindLabelled(ctx, e.access, found.Owner)
	if err != nil {
		return record.Private{}, err
	}
	if len(items) == 0 && partial {
		return record.Private{}, fault.ComponentErrorf("There is nothing to import",
			"%w\nThe provider has no permission to search all kinds in all namespaces. "+
				"If the component has objects there, run terraform apply without an import.", noSuchComponentError(ctx, e.access, id))
	}
	if len(items) == 0 {
		return record.Private{}, noSuchComponentError(ctx, e.access, id)
	}

	record.AdoptData(items)
	return privateOfLabelled(found, items), nil
}

// privateOfLabelled returns the private state of a new instance for a component of which only labelled objects are left.
func privateOfLabelled(found record.Found, items []record.Item) record.Private {
	return record.Private{
		Instance:  string(uuid.NewUUID()),
		ClusterID: found.ClusterID,
		Owner:     found.Owner.ID,
		Lost:      true,
		Inventory: record.PrivateOf(&record.Record{Inventory: items}, found.ClusterID).Inventory,
	}
}

// Components lists the components with a record in a namespace, or in all namespaces if it is empty.
func (e *Engine) Components(ctx context.Context, namespace string) ([]component.Identity, error) {
	headers, err := record.Headers(ctx, e.access.ProviderCluster(), namespace)
	if err != nil {
		return nil, e.access.ConnectionError(err)
	}

	var found []component.Identity
	for _, header := range headers {
		found = append(found, component.Identity{Namespace: header.Namespace, Name: header.Name})
	}
	return found, nil
}

// ImportRelease is [Engine.Import] for a Helm release that becomes a component with the same
// namespace and name. If a killed apply has begun or finished the takeover, it imports the component.
// If Flux stores the release apart from its objects, either namespace finds it.
// byTerraform reports whether a helm_release has installed or upgraded the release.
func (e *Engine) ImportRelease(
	ctx context.Context, id component.Identity,
) (private record.Private, byTerraform bool, err error) {
	existing, err := record.Find(ctx, e.access, id)
	if err != nil {
		return record.Private{}, false, err
	}
	helmRelease, err := release.Find(ctx, e.access.ProviderCluster(), id.Namespace, id.Name)
	if err != nil {
		return record.Private{}, false, e.access.ConnectionError(err)
	}

	notInstalledText := fmt.Sprintf("The Helm release %s is not installed.", id)
	if helmRelease == nil || helmRelease.Uninstalled() {
		// With storageNamespace, Flux keeps Helm's Secrets in another namespace than the objects of the release.
		helmRelease, err = findStoredElsewhere(ctx, e.access, id)
		if cluster.ReasonOf(err) == cluster.Forbidden {
			notInstalledText += " The provider has no permission to search other namespaces. " +
				"If Flux stores the release in another namespace, use that one in the ID."
		} else if err != nil {
			return record.Private{}, false, err
		}
	}

	installed := helmRelease != nil
	stored := &record.Release{Namespace: id.Namespace, Name: id.Name}
	if installed {
		stored.Namespace = helmRelease.Storage
	}

	switch {
	case existing.Record == nil && !installed:
		return record.Private{}, false, nothingToImportError(ctx, e.access, id, notInstalledText)
	case existing.Record != nil && installed && !record.TakingOver(existing.Record):
		// The record is not that of an unfinished takeover, so a component and a release have the same name.
		return record.Private{}, false, fault.ComponentErrorf("The component already exists",
			"Component %s is already in the cluster, so it cannot be imported as a Helm release. Import it without the prefix \"helm:\".", id)
	}

	// The release is installed, or a killed apply has begun or finished its takeover. Unlike Import, this does not
	// check the Lease, which can still look valid after a kill. The next apply finds out whether it is.
	return record.Private{Release: stored}, installed && helmRelease.ByTerraform, nil
}

// findStoredElsewhere returns the installed release of a namespace that Flux stores in another one. It returns nil if
// there is none, and fails if there are several.
func findStoredElsewhere(ctx context.Context, access *session.Access, id component.Identity) (*release.History, error) {
	all, err := release.FindElsewhere(ctx, access.ProviderCluster(), id.Namespace, id.Name)
	switch len(all) {
	case 0:
		// There is no such release, and err is nil, or the search has failed.
		return nil, access.ConnectionError(err)
	case 1:
		return all[0], nil
	}

	var ids []string
	for _, found := range all {
		choice := component.Identity{Cluster: id.Cluster, Namespace: found.Storage, Name: id.Name}
		ids = append(ids, "helm:"+choice.String())
	}
	return nil, fault.ComponentErrorf("Several Helm releases have this name",
		"Flux stores a release %s in several namespaces. To choose one, use one of these IDs:\n  %s",
		id, strings.Join(ids, "\n  "))
}

func noSuchComponentError(ctx context.Context, access *session.Access, id component.Identity) error {
	text := fmt.Sprintf("Component %s does not exist in the cluster. It has neither a record (Secret/%s/%s) nor objects with its "+
		"ownership label. Objects of other tools need no import, because the component adopts them when you apply it.",
		id, id.Namespace, record.SecretName(id.Name))
	return nothingToImportError(ctx, access, id, text)
}

// nothingToImportError returns an error that begins with text, and lists the import IDs of the components and Helm
// releases in the same namespace.
func nothingToImportError(ctx context.Context, access *session.Access, id component.Identity, text string) error {
	var names []string
	headers, err := record.Headers(ctx, access.ProviderCluster(), id.Namespace)
	for _, header := range headers {
		choice := component.Identity{Cluster: id.Cluster, Namespace: header.Namespace, Name: header.Name}
		names = append(names, choice.String())
	}

	releases, releasesErr := release.Names(ctx, access.ProviderCluster(), id.Namespace)
	for _, name := range releases {
		choice := component.Identity{Cluster: id.Cluster, Namespace: id.Namespace, Name: name}
		names = append(names, "helm:"+choice.String())
	}

	switch {
	case err != nil || releasesErr != nil:
		return fault.ComponentErrorf("There is nothing to import",
			"%s The components and Helm releases of namespace %s cannot be listed.", text, id.Namespace)
	case len(names) == 0:
		return fault.ComponentErrorf("There is nothing to import",
			"%s Namespace %s contains neither components nor Helm releases.", text, id.Namespace)
	}
	return fault.ComponentErrorf("There is nothing to import",
		"%s To import a component or Helm release of namespace %s, use one of these IDs:\n  %s",
		text, id.Namespace, strings.Join(names, "\n  "))
}
