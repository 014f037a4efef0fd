package safeguard

import (
	"context"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// host is an object whose deletion takes others along: a Namespace, a CRD or an APIService. It can also be an
// additional managed type, whose ID has no name.
type host struct {
	id object.ID
	// stays means that the host is not deleted, and may belong to others.
	stays bool
}

// deletedHosts returns the Namespaces, CRDs and APIServices that removals delete.
func deletedHosts(removals []*record.Removal) (hosts []host) {
	for _, removal := range removals {
		h := host{id: removal.Item.ID}
		takesOthersAlong := h.isNamespace() || object.BringsTypes(h.id)
		if takesOthersAlong && !removal.Orphan {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

func (h host) is(kind schema.GroupKind) bool { return h.id.GroupKind() == kind && !h.isManagedType() }
func (h host) isNamespace() bool             { return h.is(object.NamespaceKind) }
func (h host) isAPIService() bool            { return h.is(object.APIServiceKind) }
func (h host) isManagedType() bool           { return h.id.Name == "" }

// String returns the name of the host in messages.
func (h host) String() string {
	if h.isManagedType() {
		return object.ShortKind(h.id.GroupKind())
	}
	return h.id.String()
}

// nameOf returns the name of an occupant in messages, without the parts that the host implies.
func (h host) nameOf(o *occupant) string {
	name := strings.TrimPrefix(o.Namespace+"/"+o.Name, "/")
	switch {
	case h.isNamespace():
		return o.id.Kind + "/" + o.Name
	case h.isAPIService():
		return o.id.Kind + " " + name
	}
	return name
}

// question says what a check of a Namespace or an APIService has to find out.
func (h host) question() string {
	if h.isNamespace() {
		return "namespace " + h.id.Name + " contains other objects"
	}
	return h.String() + " serves objects"
}

// apiServiceOf returns the APIService of a group. The API server requires this name.
func apiServiceOf(gv schema.GroupVersion) object.ID {
	return object.ID{Group: object.APIServiceKind.Group, Kind: object.APIServiceKind.Kind, Name: gv.Version + "." + gv.Group}
}

// discover returns the deletable types that hosts and patterns can have, and fails if one of their groups does not
// answer. The exception is an API that the deletion itself may have stopped, after the first check had passed.
func (g Safeguard) discover(ctx context.Context, hosts []host, patterns []component.TypePattern) ([]object.Type, error) {
	question := "other custom resources of the kinds in additional_managed_types exist"
	namespace, service := slices.IndexFunc(hosts, host.isNamespace), slices.IndexFunc(hosts, host.isAPIService)
	switch {
	case namespace >= 0:
		question = hosts[namespace].question()
	case service >= 0:
		question = hosts[service].question()
	case len(patterns) == 0:
		return nil, nil
	}
	selected := func(gv schema.GroupVersion) bool {
		return namespace >= 0 || slices.Contains(hosts, host{id: apiServiceOf(gv)}) ||
			slices.ContainsFunc(patterns, func(pattern component.TypePattern) bool { return pattern.MatchesGroup(gv.Group) })
	}
	ctx, done := g.acquire(ctx)
	defer done()
	catalog := g.access.ProviderCluster().Catalog
	types, err := catalog.DeletableTypes(ctx, selected)
	mayHaveStoppedAPI := g.begun || g.resumed
	if mayHaveStoppedAPI && cluster.IsUndiscovered(err) {
		types, err = catalog.DeletableTypes(ctx, func(gv schema.GroupVersion) bool { return selected(gv) && g.deleted[apiServiceOf(gv)] == nil })
	}
	if err != nil {
		return nil, g.unchecked(question, err)
	}
	return types, nil
}

// typesOf returns the types of the objects in a host.
func (g Safeguard) typesOf(ctx context.Context, h host, discovered []object.Type) ([]object.Type, error) {
	if h.is(crd.Kind) {
		return g.definedBy(ctx, h)
	}
	return slices.DeleteFunc(slices.Clone(discovered), func(served object.Type) bool {
		switch {
		case h.isNamespace():
			return !served.Namespaced
		case h.isAPIService():
			return apiServiceOf(served.GVK.GroupVersion()) != h.id
		}
		return served.GVK.GroupKind() != h.id.GroupKind()
	}), nil
}

// definedBy returns the type of a CRD in one version, because all versions have the same objects. It prefers the
// storage version, which needs no conversion webhook.
func (g Safeguard) definedBy(ctx context.Context, h host) ([]object.Type, error) {
	ctx, done := g.acquire(ctx)
	defer done()
	s := g.access
	if h.stays {
		// Its owner does not matter, so the download of its schemas can be saved.
		name := schema.ParseGroupResource(h.id.Name)
		if served, err := s.ProviderCluster().Catalog.TypeOf(ctx, name); err == nil && served.Resource.GroupResource() == name {
			return []object.Type{served}, nil
		}
	}
	crdType, err := s.ProviderCluster().Catalog.AnyTypeFor(ctx, crd.Kind.WithVersion("v1"))
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	definition, err := s.Get(ctx, crdType, h.id)
	if err != nil || definition == nil {
		return nil, err
	}
	if !h.stays {
		if own, err := record.Owns(ctx, s, g.owner, g.deleted[h.id], definition); err != nil || !own {
			return nil, err
		}
	}
	kind := crd.DefinedKind(definition).WithVersion(crd.ReadVersion(definition))
	served, ok := crd.DefinedTypes([]object.Manifest{{Object: definition}})[kind]
	if !ok {
		return nil, g.unknown(h.String()+" has custom resources", errors.New("it serves no version"), "Serve one of its versions again.")
	}
	return []object.Type{served}, nil
}
