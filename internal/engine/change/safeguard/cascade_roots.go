package safeguard

import (
	"context"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// cascadeRoot is an object whose deletion takes others along: a Namespace, a CRD or an APIService. It can also
// be a kind from additional_managed_types, whose ID has no name.
type cascadeRoot struct {
	id object.ID
	// stays means that the root is not deleted, and may belong to others. Its occupants are read because they
	// may lose what they need, such as their operator.
	stays bool
}

// IsCascadeRoot reports whether an object is a Namespace, a CRD or an APIService, whose deletion takes others along.
func IsCascadeRoot(id object.ID) bool {
	return id.GroupKind() == object.NamespaceKind || object.BringsTypes(id)
}

// deletedRoots returns the Namespaces, CRDs and APIServices that removals delete.
func deletedRoots(removals leave.Fates) (roots []cascadeRoot) {
	for _, removal := range removals {
		if IsCascadeRoot(removal.Item.ID) && !removal.Stays() {
			roots = append(roots, cascadeRoot{id: removal.Item.ID})
		}
	}
	return roots
}

// is reports whether the root is an object of a kind. A managed type is no object.
func (root cascadeRoot) is(kind schema.GroupKind) bool {
	return root.id.GroupKind() == kind && !root.isManagedType()
}

func (root cascadeRoot) isNamespace() bool   { return root.is(object.NamespaceKind) }
func (root cascadeRoot) isAPIService() bool  { return root.is(object.APIServiceKind) }
func (root cascadeRoot) isManagedType() bool { return root.id.Name == "" }

// String returns the name of the root in messages.
func (root cascadeRoot) String() string {
	if root.isManagedType() {
		return object.ShortKind(root.id.GroupKind())
	}
	return root.id.String()
}

// nameOf returns the name of an occupant in messages, without the parts that the root implies.
func (root cascadeRoot) nameOf(o *occupant) string {
	name := strings.TrimPrefix(o.Namespace+"/"+o.Name, "/")
	switch {
	case root.isNamespace():
		return o.id.Kind + "/" + o.Name
	case root.isAPIService():
		return o.id.Kind + " " + name
	}
	return name
}

// question completes the message "The provider cannot check whether", for a Namespace or an APIService.
func (root cascadeRoot) question() string {
	if root.isNamespace() {
		return "namespace " + root.id.Name + " contains other objects"
	}
	return root.String() + " serves objects"
}

// apiServiceOf returns the APIService of a group. The API server requires this name.
func apiServiceOf(gv schema.GroupVersion) object.ID {
	return object.ID{
		Group: object.APIServiceKind.Group,
		Kind:  object.APIServiceKind.Kind,
		Name:  gv.Version + "." + gv.Group,
	}
}

// discover returns the deletable types of the API groups that a check has to list. Those follow from the roots, and
// from the patterns of additional_managed_types. It fails if such a group does not answer, unless the component's own
// deletions may have stopped its API server.
func (g Safeguard) discover(
	ctx context.Context, roots []cascadeRoot, patterns []component.TypePattern,
) ([]object.Type, error) {
	// Find out whether discovery is needed, and what an error should say that the provider cannot check.
	question := "other custom resources of the kinds in additional_managed_types exist"
	namespace := slices.IndexFunc(roots, cascadeRoot.isNamespace)
	service := slices.IndexFunc(roots, cascadeRoot.isAPIService)
	switch {
	case namespace >= 0:
		question = roots[namespace].question()
	case service >= 0:
		question = roots[service].question()
	case len(patterns) == 0:
		// Any roots are CRDs, which define their types themselves.
		return nil, nil
	}

	selected := func(gv schema.GroupVersion) bool { return mayHaveOccupants(gv, roots, patterns) }

	ctx, done := g.acquire(ctx)
	defer done()
	catalog := g.access.ProviderCluster().Catalog
	types, err := catalog.DeletableTypes(ctx, selected)

	if g.mayFollowDeletions() && cluster.IsUndiscovered(err) {
		// The component may already have deleted the pods behind its own APIService, which then never answers again.
		types, err = catalog.DeletableTypes(ctx, func(gv schema.GroupVersion) bool {
			return selected(gv) && g.deleted[apiServiceOf(gv)] == nil
		})
	}
	if err != nil {
		return nil, g.explainReadError(question, err)
	}
	return types, nil
}

// mayHaveOccupants reports whether an API group can have objects in a Namespace or an APIService among the roots, or
// objects of the kinds in additional_managed_types.
func mayHaveOccupants(gv schema.GroupVersion, roots []cascadeRoot, patterns []component.TypePattern) bool {
	if slices.ContainsFunc(roots, cascadeRoot.isNamespace) {
		return true // A Namespace can contain objects of any group.
	}

	isServedByRoot := slices.Contains(roots, cascadeRoot{id: apiServiceOf(gv)})
	matchesGroup := func(pattern component.TypePattern) bool { return pattern.MatchesGroup(gv.Group) }
	return isServedByRoot || slices.ContainsFunc(patterns, matchesGroup)
}

// mayFollowDeletions reports whether objects of the component may be gone by the time of a check. That holds for the
// last check, and for any check of a destroy that an earlier run has begun.
func (g Safeguard) mayFollowDeletions() bool { return g.checkpoint == lastCheck || g.resumed }

// typesOf returns the types of the objects in a cascade root.
func (g Safeguard) typesOf(ctx context.Context, root cascadeRoot, discovered []object.Type) ([]object.Type, error) {
	if root.is(crd.Kind) {
		return g.definedBy(ctx, root)
	}

	return slices.DeleteFunc(slices.Clone(discovered), func(served object.Type) bool {
		switch {
		case root.isNamespace():
			return !served.Namespaced
		case root.isAPIService():
			return apiServiceOf(served.GVK.GroupVersion()) != root.id
		}
		// The root is an additional managed type, whose ID is only a kind.
		return served.GVK.GroupKind() != root.id.GroupKind()
	}), nil
}

// definedBy returns the type of a CRD in one version, because all versions have the same objects. It prefers the
// storage version, which needs no conversion webhook.
func (g Safeguard) definedBy(ctx context.Context, root cascadeRoot) ([]object.Type, error) {
	ctx, done := g.acquire(ctx)
	defer done()
	s := g.access

	if root.stays {
		// The owner of a CRD that stays does not matter, so discovery can save the download of its schemas.
		// Discovery also accepts similar names, so only an exact match counts. Otherwise, the CRD is read after all.
		name := schema.ParseGroupResource(root.id.Name)
		served, err := s.ProviderCluster().Catalog.TypeOf(ctx, name)
		if err == nil && served.Resource.GroupResource() == name {
			return []object.Type{served}, nil
		}
	}

	liveCRD, err := s.Get(ctx, cluster.BuiltinType(crd.Kind), root.id)
	if err != nil || liveCRD == nil {
		return nil, err // A CRD that is gone has no instances.
	}
	if !root.stays {
		// A CRD that has lost the component's ownership label is not deleted, so its instances are safe.
		own, err := record.Owns(ctx, s, g.owner, g.deleted[root.id], liveCRD)
		if err != nil || !own {
			return nil, err
		}
	}

	kind := crd.DefinedKind(liveCRD).WithVersion(crd.ReadVersion(liveCRD))
	served, ok := crd.DefinedTypes([]object.Manifest{{Object: liveCRD}})[kind]
	if !ok {
		return nil, g.cannotCheck(
			root.String()+" has custom resources",
			errors.New("it serves no version"),
			"Serve one of its versions again.",
		)
	}
	return []object.Type{served}, nil
}
