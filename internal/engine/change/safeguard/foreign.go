package safeguard

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// foreign reports whether an object would be deleted only because its type or Namespace is deleted.
// Objects that the component deletes are not foreign, nor are those that controllers have created
// for them.
func (g Safeguard) foreign(item metav1.PartialObjectMetadata, served object.Type) bool {
	id := object.ID{Group: served.GVK.Group, Kind: served.GVK.Kind, Namespace: item.GetNamespace(), Name: item.GetName()}
	if g.deleted[id] && g.access.Marks().OwnerOf(&item).Hash == g.owner.Hash {
		return false
	}
	return !ownersAll(item, func(kind schema.GroupKind, name string) bool {
		return g.deleted[object.ID{Group: kind.Group, Kind: kind.Kind, Namespace: item.GetNamespace(), Name: name}] ||
			g.deleted[object.ID{Group: kind.Group, Kind: kind.Kind, Name: name}]
	})
}

// ownersAll reports whether an object has owner references, and a condition holds for all of them.
func ownersAll(item metav1.PartialObjectMetadata, holds func(kind schema.GroupKind, name string) bool) bool {
	for _, ref := range item.GetOwnerReferences() {
		if !holds(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind(), ref.Name) {
			return false
		}
	}
	return len(item.GetOwnerReferences()) > 0
}

// foreignInstances lists the foreign instances of a CRD.
func (g Safeguard) foreignInstances(ctx context.Context, removal *record.Removal) ([]string, error) {
	e := g.access
	crdType, err := e.ProviderCluster().Catalog.AnyTypeFor(ctx, crd.Kind.WithVersion("v1"))
	if err != nil {
		return nil, e.ConnectionError(err)
	}
	definition, err := e.Get(ctx, crdType, removal.Item.ID)
	if err != nil || definition == nil || e.Marks().OwnerOf(definition).Hash != g.owner.Hash {
		return nil, err
	}
	// All served versions have the same objects.
	types := slices.Collect(maps.Values(crd.DefinedTypes([]object.Manifest{{Object: definition}})))
	if len(types) == 0 {
		return nil, g.unknown(removal.Item.ID.String()+" has custom resources", errors.New("it serves no version"),
			"Serve one of its versions again.")
	}
	return g.foreignOf(ctx, types[0])
}

// foreignAggregated lists the foreign objects of the types of an APIService.
func (g Safeguard) foreignAggregated(ctx context.Context, removal *record.Removal) ([]string, error) {
	types, err := g.typesIn(ctx, func(gv schema.GroupVersion) bool { return apiServiceOf(gv) == removal.Item.ID })
	if err != nil {
		return nil, g.unchecked(removal.Item.ID.String()+" serves objects", err)
	}
	var foreign []string
	for _, served := range types {
		found, err := g.foreignOf(ctx, served)
		if err != nil {
			return nil, err
		}
		for _, name := range found {
			foreign = append(foreign, served.GVK.Kind+" "+name)
		}
	}
	return foreign, nil
}

// apiServiceOf returns the APIService of a group. The API server requires this name.
func apiServiceOf(gv schema.GroupVersion) object.ID {
	return object.ID{Group: object.APIServiceKind.Group, Kind: object.APIServiceKind.Kind, Name: gv.Version + "." + gv.Group}
}

// typesIn returns the deletable types of some groups, and fails if one of them does not answer. The
// exception is an API that the deletion itself may have stopped, after the first check had passed.
func (g Safeguard) typesIn(ctx context.Context, selected func(schema.GroupVersion) bool) ([]object.Type, error) {
	catalog := g.access.ProviderCluster().Catalog
	types, err := catalog.DeletableTypes(ctx, selected)
	if cluster.IsUndiscovered(err) && (g.begun || g.resumed) {
		return catalog.DeletableTypes(ctx, func(gv schema.GroupVersion) bool { return selected(gv) && !g.deleted[apiServiceOf(gv)] })
	}
	return types, err
}

// foreignOf lists the foreign objects of a type.
func (g Safeguard) foreignOf(ctx context.Context, served object.Type) ([]string, error) {
	list, err := g.access.ProviderCluster().ListStored(ctx, served, "", "")
	if err != nil {
		return nil, g.unchecked(object.ShortKind(served.GVK.GroupKind())+" has other custom resources", err)
	}
	var foreign []string
	for _, instance := range list {
		if g.foreign(instance, served) && !g.isLeaving(instance, served) {
			foreign = append(foreign, strings.TrimPrefix(instance.GetNamespace()+"/"+instance.GetName(), "/"))
		}
	}
	return foreign, nil
}

// unchecked returns the error about a check that was not possible, because objects could not be
// listed.
func (g Safeguard) unchecked(question string, err error) error {
	switch reason := cluster.ReasonOf(err); {
	case reason == cluster.Forbidden:
		return fault.ComponentErrorf("Missing permission", "The provider cannot check whether %s: %w. %s %s",
			question, err, g.outcome(), skipAdvice)
	case reason == cluster.Unreachable, reason == cluster.Unauthorized, cluster.IsConversionFailure(err), errors.Is(err, context.Canceled),
		errors.Is(err, context.DeadlineExceeded):
		return g.access.ConnectionError(err)
	case cluster.IsUndiscovered(err):
		return g.unknown(question, err, "Repair that API server, or delete its APIService.")
	}
	return g.unknown(question, err, "Run the same command again when the API server can list the objects.")
}

// unknown returns the refusal of a deletion for which the cluster does not say what else it would delete.
func (g Safeguard) unknown(question string, cause error, advice string) error {
	return fault.ComponentErrorf(g.title, "The provider cannot check whether %s: %w. %s %s %s",
		question, cause, g.outcome(), advice, skipAdvice)
}

const skipAdvice = "To delete without this check, set skip_safeguards = true. Before a destroy, apply that setting."

// foreignContent lists the foreign objects in a Namespace. Objects that Kubernetes or other programs
// create do not count, nor do those of owners in the same Namespace.
func (g Safeguard) foreignContent(ctx context.Context, namespace string) ([]string, error) {
	e := g.access
	question := "namespace " + namespace + " contains other objects"
	types, err := g.typesIn(ctx, cluster.AllGroups)
	if err != nil {
		return nil, g.unchecked(question, err)
	}
	types = slices.DeleteFunc(types, func(t object.Type) bool { return !t.Namespaced })
	inside := map[schema.GroupKind]bool{}
	for _, served := range types {
		inside[served.GVK.GroupKind()] = true
	}
	// An owner in the same Namespace is either deleted, too, or listed itself.
	ownedInside := func(kind schema.GroupKind, _ string) bool { return inside[kind] }
	found, err := parallel.Map(ctx, e.Options.Workers, types, func(ctx context.Context, served object.Type) (foreign []string, _ error) {
		list, err := e.ProviderCluster().ListStored(ctx, served, namespace, "")
		if err != nil {
			return nil, g.unchecked(question, fmt.Errorf("listing %s: %w", object.ShortKind(served.GVK.GroupKind()), err))
		}
		for _, item := range list {
			if !g.belongs(ctx, item, served) && !ownersAll(item, ownedInside) {
				foreign = append(foreign, served.GVK.Kind+"/"+item.GetName())
			}
		}
		return foreign, nil
	})
	return slices.Concat(found...), err
}

// belongs reports whether an object in a Namespace does not need protection.
func (g Safeguard) belongs(ctx context.Context, item metav1.PartialObjectMetadata, served object.Type) bool {
	switch {
	case !g.foreign(item, served), item.GetDeletionTimestamp() != nil:
		return true
	case served.GVK.Kind == "Secret" && record.BelongsTo(item.GetLabels(), g.owner.ID):
		return true
	case served.GVK.Kind == "Secret" && item.GetAnnotations()["kubernetes.io/service-account.name"] != "":
		return true
	case object.ComesWithNamespace(served.GVK.Kind, item.GetName()), isOfPrograms(g.access, item, served.GVK.GroupKind()):
		return true
	case served.GVK.GroupKind() == object.ClaimKind:
		// A claim that a component has in its manifests stays or goes by that component's policy.
		id := object.ID{Kind: served.GVK.Kind, Namespace: item.Namespace, Name: item.Name}
		return cluster.IsNamed(ctx, id, item.UID) && g.access.Marks().OwnerOf(&item).Hash == ""
	}
	switch served.GVK.Kind {
	case "Event", "Endpoints", "EndpointSlice", "Lease":
		return true
	}
	return false
}
