package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery/cached/memory"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// TypeFor returns how the cluster serves a kind. If it does not serve the kind or the version, the
// error is a [*NotServedError].
func (c *Catalog) TypeFor(ctx context.Context, gvk schema.GroupVersionKind) (object.Type, error) {
	mapping, err := c.mapper.RESTMappingWithContext(ctx, gvk.GroupKind(), gvk.Version)
	if err == nil {
		return typeOf(mapping), nil
	}
	if !meta.IsNoMatchError(err) {
		return object.Type{}, fmt.Errorf("discovering %s: %w", gvk.GroupKind(), err)
	}

	// The mapper also has no match if the discovery of the kind's group has failed.
	if found, ok, err := c.findUnmapped(ctx, gvk); ok || err != nil {
		return found, err
	}

	// The error names the versions in which the cluster does serve the kind, if there are any.
	notServed := &NotServedError{GVK: gvk}
	if all, err := c.mapper.RESTMappingsWithContext(ctx, gvk.GroupKind()); err == nil {
		for _, mapping := range all {
			notServed.Versions = append(notServed.Versions, mapping.GroupVersionKind.Version)
		}
	}
	return object.Type{}, notServed
}

// NotServedError says that the API server does not serve a kind, or not in the requested version.
type NotServedError struct {
	GVK schema.GroupVersionKind
	// Versions are the versions in which the cluster does serve the kind, if any.
	Versions []string
}

func (e *NotServedError) Error() string {
	if len(e.Versions) > 0 {
		return fmt.Sprintf("the cluster does not serve %s in version %s (it serves %s)",
			e.GVK.GroupKind(), e.GVK.GroupVersion(), strings.Join(e.Versions, ", "))
	}
	return fmt.Sprintf("the cluster does not serve the kind %s of %s", e.GVK.Kind, e.GVK.GroupVersion())
}

func asNotServed(err error, target **NotServedError) bool { return errors.As(err, target) }

// findUnmapped looks for a kind that the mapper lacks, because the mapper leaves out each group whose discovery has
// failed. It returns an error if the group still does not answer. What the group serves is unknown then, which is
// different from nothing.
func (c *Catalog) findUnmapped(
	ctx context.Context, gvk schema.GroupVersionKind,
) (found object.Type, ok bool, err error) {
	gv := gvk.GroupVersion()
	list, err := c.cached.ServerResourcesForGroupVersionWithContext(ctx, gv.String())
	if errors.Is(err, memory.ErrCacheNotFound) || apierrors.IsNotFound(err) {
		// The cluster does not have this version of the group.
		return found, false, nil
	}
	if err != nil {
		return found, false, undiscovered(gv, err)
	}

	for _, resource := range list.APIResources {
		// A subresource, such as deployments/status, can have the same kind.
		isSubresource := strings.Contains(resource.Name, "/")
		if resource.Kind == gvk.Kind && !isSubresource {
			return object.Type{GVK: gvk, Resource: gv.WithResource(resource.Name), Namespaced: resource.Namespaced}, true, nil
		}
	}
	return found, false, nil
}

func typeOf(mapping *meta.RESTMapping) object.Type {
	return object.Type{
		GVK:        mapping.GroupVersionKind,
		Resource:   mapping.Resource,
		Namespaced: mapping.Scope.Name() == meta.RESTScopeNameNamespace,
	}
}

// AnyTypeFor is like [Catalog.TypeFor], for an object that already exists: if the requested version
// is no longer served, it returns another one, which reads the same object.
func (c *Catalog) AnyTypeFor(ctx context.Context, gvk schema.GroupVersionKind) (object.Type, error) {
	found, err := c.TypeFor(ctx, gvk)
	var notServed *NotServedError
	if asNotServed(err, &notServed) && len(notServed.Versions) > 0 {
		return c.TypeFor(ctx, gvk.GroupKind().WithVersion(notServed.Versions[0]))
	}
	return found, err
}

// TypeOf returns the type of a resource in the version that the server prefers.
func (c *Catalog) TypeOf(ctx context.Context, resource schema.GroupResource) (object.Type, error) {
	gvk, err := c.mapper.KindForWithContext(ctx, resource.WithVersion(""))
	if err != nil {
		return object.Type{}, err
	}
	return c.TypeFor(ctx, gvk)
}

// MissingVerbs returns those of the [requiredVerbs] that a type does not support. For a type that the cluster does not
// serve, it returns none.
func (c *Catalog) MissingVerbs(ctx context.Context, t object.Type) ([]string, error) {
	list, err := c.cached.ServerResourcesForGroupVersionWithContext(ctx, t.Resource.GroupVersion().String())
	if errors.Is(err, memory.ErrCacheNotFound) || apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("discovering %s: %w", t.Resource.GroupVersion(), err)
	}

	for _, resource := range list.APIResources {
		if resource.Name == t.Resource.Resource {
			isSupported := func(verb string) bool { return slices.Contains(resource.Verbs, verb) }
			return slices.DeleteFunc(slices.Clone(requiredVerbs), isSupported), nil
		}
	}
	return nil, nil
}

// requiredVerbs are the verbs that the provider needs in order to manage an object. Some kinds lack them because they
// are only questions to the API server, such as access reviews: they can be created, but are not stored.
var requiredVerbs = []string{"get", "list", "watch", "patch", "delete"}
