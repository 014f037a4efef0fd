package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// AllGroups selects all groups for [Catalog.DeletableTypes].
func AllGroups(schema.GroupVersion) bool { return true }

// DeletableTypes returns the types of the selected groups, each in one version, if their objects can be
// listed and deleted. Objects of other types, such as metrics, are computed. It does not use the cache,
// and fails if a selected group does not answer.
//
// Callers act on what they do not find: they may delete a Namespace that seems to be empty. So the answer is
// complete, or an error.
func (c *Catalog) DeletableTypes(ctx context.Context, selected func(schema.GroupVersion) bool) ([]object.Type, error) {
	lists, err := discovery.ServerPreferredResourcesWithContext(ctx, c.discovery)
	if failed, partial := discovery.GroupDiscoveryFailedErrorGroups(err); partial {
		// Some aggregated API servers do not answer. That only matters for selected groups that store objects.
		err = firstFailure(failed, selected)
	}
	if err != nil {
		return nil, err
	}

	var types []object.Type
	for _, list := range lists {
		gv, err := schema.ParseGroupVersion(list.GroupVersion)
		if err != nil {
			return nil, err
		}
		for _, resource := range list.APIResources {
			deletable := slices.Contains(resource.Verbs, "list") && slices.Contains(resource.Verbs, "delete")
			if deletable && selected(gv) {
				types = append(types, object.Type{
					GVK:        gv.WithKind(resource.Kind),
					Resource:   gv.WithResource(resource.Name),
					Namespaced: resource.Namespaced,
				})
			}
		}
	}
	return types, nil
}

// firstFailure returns the error of a selected group that may have deletable types, or nil if none has failed. It
// takes the first by name, so that the message is the same in each run.
func firstFailure(failed map[schema.GroupVersion]error, selected func(schema.GroupVersion) bool) error {
	var unknown []schema.GroupVersion
	for gv, err := range failed {
		// Metrics are not stored, and a group that answers with 404 is no longer served.
		if selected(gv) && !slices.Contains(metricsGroups, gv.Group) && !apierrors.IsNotFound(err) {
			unknown = append(unknown, gv)
		}
	}
	if len(unknown) == 0 {
		return nil
	}

	first := slices.MinFunc(unknown, func(a, b schema.GroupVersion) int { return strings.Compare(a.String(), b.String()) })
	return undiscovered(first, failed[first])
}

// metricsGroups are the aggregated APIs that Kubernetes defines as read-only.
var metricsGroups = []string{"metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io"}

// undiscovered returns the error about a group whose types are not known. [IsUndiscovered] recognises it.
func undiscovered(gv schema.GroupVersion, cause error) error {
	return &undiscoveredError{fmt.Errorf("the API server that serves %s %w: %w", gv, errUndiscovered, cause)}
}

// undiscoveredError wraps an error that has two causes. Without it, code that splits joined errors would report each
// cause as a problem of its own.
type undiscoveredError struct{ error }

func (e *undiscoveredError) Unwrap() error { return e.error }

// ListStored is like [Cluster.ListMetadata] for a type that was served a moment ago. The list is also empty if the
// type's CRD has been deleted since, or if the API server cannot list objects of the type at all.
func (c *Cluster) ListStored(
	ctx context.Context, t object.Type, namespace, selector string,
) ([]metav1.PartialObjectMetadata, error) {
	list, err := c.ListMetadata(ctx, t, namespace, selector)
	// A built-in type does not disappear, so its 404 is the answer of a proxy.
	typeIsGone := apierrors.IsNotFound(err) && !object.IsBuiltin(t.Resource.Group)
	if apierrors.IsMethodNotSupported(err) || typeIsGone {
		return nil, nil
	}
	return list, err
}
