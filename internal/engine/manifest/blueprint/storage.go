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
)

// Storage says where a blueprint is kept. The values are those of the attribute storage.
type Storage string

const (
	// InSecrets keeps the blueprint with its previous versions in Secrets of this provider.
	InSecrets Storage = "secret"
	// InObject keeps the blueprint in an object of the kind Blueprint of component-operator, which
	// keeps the versions that its own components use.
	InObject Storage = "crd"
)

// Storages are the values of the attribute storage, the default first.
var Storages = []string{string(InSecrets), string(InObject)}

// store keeps one blueprint in the cluster. [record.BlueprintStore] and [objectStore] implement it.
type store interface {
	// Load reads the record of the blueprint; nil if the blueprint does not exist.
	Load(ctx context.Context) (*record.Blueprint, error)
	// Save makes the first version of the blueprint the current one.
	Save(ctx context.Context, blueprint *record.Blueprint) error
	Delete(ctx context.Context) error
	// LoadVersion reads the files of a version; nil if the version does not exist.
	LoadVersion(ctx context.Context, digest string) (map[string]string, error)
	SaveVersion(ctx context.Context, blueprint *record.Blueprint, digest string, files map[string]string) error
	DeleteVersion(ctx context.Context, digest string) error
}

// storesOf returns the store of a blueprint, or all possible ones if storage is empty.
func (l *Library) storesOf(id component.Identity, storage Storage) []store {
	secrets := record.NewBlueprintStore(l.Access, id.Namespace, id.Name)
	objects := &objectStore{access: l.Access, cache: l.Cache, id: id}
	switch storage {
	case InSecrets:
		return []store{secrets}
	case InObject:
		return []store{objects}
	}
	return []store{secrets, objects}
}

// IsAlsoElsewhere reports whether another resource keeps a blueprint with the same name in the other storage, as
// after a change of the attribute storage. Components then continue with that one, so this one can be deleted.
func (l *Library) IsAlsoElsewhere(ctx context.Context, id component.Identity, storage Storage) (bool, error) {
	other := map[Storage]Storage{InSecrets: InObject, InObject: InSecrets}[storage]
	if other == "" {
		return false, nil // The state does not say where the blueprint is stored.
	}

	o, err := l.Find(ctx, id, other)
	if err != nil && cluster.ReasonOf(err) == cluster.Forbidden {
		return false, nil // A user of one storage needs no permission for the other.
	}
	// Instance is the ID of the Terraform resource that owns a blueprint. It is empty if somebody else has created
	// the object, for example with kubectl.
	return o.Record != nil && o.Record.Instance != "", err
}

// Names lists the blueprints in one namespace or, if it is empty, in all, as "namespace/name".
func Names(ctx context.Context, s *session.Access, namespace string) ([]string, error) {
	names, err := record.Blueprints(ctx, s.ProviderCluster(), namespace)
	if err != nil {
		return nil, err
	}

	// Add the objects of component-operator, unless it is not installed, or the user may not list them.
	served, err := s.ProviderCluster().Catalog.TypeFor(ctx, objectKind)
	if err != nil && cluster.ReasonOf(err) == cluster.NotServed {
		return names, nil
	}
	if err != nil {
		return nil, err
	}

	objects, err := s.ProviderCluster().ListMetadata(ctx, served, namespace, "")
	if err != nil && cluster.ReasonOf(err) == cluster.Forbidden {
		return names, nil
	}
	for _, one := range objects {
		names = append(names, one.Namespace+"/"+one.Name)
	}
	slices.Sort(names)
	return slices.Compact(names), err
}

// CheckObject checks whether a blueprint can be kept in an object. If component-operator is missing
// it only warns, because another resource of the run may install it.
func CheckObject(ctx context.Context, s *session.Access, b Blueprint) ([]fault.Warning, error) {
	size := 0
	for name, text := range b.Files {
		size += len(name) + len(text)
	}
	if size > MaxObjectSize {
		return nil, &fault.InputError{
			Field: "files",
			Err: fmt.Errorf("the files have %.1f MiB, but with storage = %q, a blueprint can have at most %d MiB. "+
				"Remove files that are not manifests, or remove storage", float64(size)/(1<<20), InObject, MaxObjectSize>>20),
		}
	}

	if s.Cluster == nil {
		return nil, nil // The cluster is not known yet.
	}
	_, err := s.ProviderCluster().Catalog.TypeFor(ctx, objectKind)
	if err == nil {
		return nil, nil
	}
	if cluster.ReasonOf(err) != cluster.NotServed {
		return nil, s.ConnectionError(err)
	}
	return []fault.Warning{{
		Title: fmt.Sprintf("Blueprint %s needs component-operator", b.Identity),
		Lines: []string{fmt.Sprintf(" With storage = %q, the blueprint is an object of component-operator, but %s.", InObject, err),
			" If another resource of this run installs component-operator, add that resource to depends_on. Otherwise, the apply fails."},
	}}, nil
}
