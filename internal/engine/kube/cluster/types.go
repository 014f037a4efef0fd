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
	if found, ok, err := c.unmapped(ctx, gvk); ok || err != nil {
		return found, err
	}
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

// unmapped looks for a kind that the mapper lacks, because the mapper leaves out each group whose
// discovery has failed. It returns an error if the group still does not answer. What the group serves is
// unknown then, which is different from nothing.
func (c *Catalog) unmapped(ctx context.Context, gvk schema.GroupVersionKind) (found object.Type, ok bool, err error) {
	gv := gvk.GroupVersion()
	list, err := c.cached.ServerResourcesForGroupVersionWithContext(ctx, gv.String())
	if errors.Is(err, memory.ErrCacheNotFound) || apierrors.IsNotFound(err) {
		return found, false, nil
	}
	if err != nil {
		return found, false, undiscovered(gv, err)
	}
	for _, resource := range list.APIResources {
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

// MissingVerbs returns the verbs that objects need in order to last and that a type does not
// support.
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
			return slices.DeleteFunc(slices.Clone(lastingVerbs), isSupported), nil
		}
	}
	return nil, nil
}

// lastingVerbs are the verbs that objects need in order to last. Some kinds are only questions to
// the API server, such as access reviews: they can be created, but are not stored.
var lastingVerbs = []string{"get", "list", "watch", "patch", "delete"}
