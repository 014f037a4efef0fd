package cluster

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Get reads one object. If the context has [Reads], the answer may be that of the previous step.
func (c *Cluster) Get(ctx context.Context, t object.Type, namespace, name string) (*unstructured.Unstructured, error) {
	// Reads keep lists, so the object is passed as a list of one.
	found, err := request{c, t.Resource, namespace, name, ""}.reuseOrSend(ctx, func() ([]unstructured.Unstructured, error) {
		found, err := retry(ctx, func() (*unstructured.Unstructured, error) {
			return c.resource(t, namespace).Get(ctx, name, metav1.GetOptions{})
		})
		if err != nil {
			return nil, err
		}
		return []unstructured.Unstructured{*found}, nil
	})
	if err != nil {
		return nil, err
	}
	return &found[0], nil
}

// List reads all objects of a type that match a label selector, in one namespace or, if namespace is empty, in all. If
// the context has [Reads], the answer may be that of the previous step.
func (c *Cluster) List(
	ctx context.Context, t object.Type, namespace, selector string,
) ([]unstructured.Unstructured, error) {
	return request{c, t.Resource, namespace, "", selector}.reuseOrSend(ctx, func() ([]unstructured.Unstructured, error) {
		return c.list(ctx, t, namespace, selector)
	})
}

// list is [Cluster.List] without the reuse of answers.
func (c *Cluster) list(
	ctx context.Context, t object.Type, namespace, selector string,
) ([]unstructured.Unstructured, error) {
	itemsOf := func(page *unstructured.UnstructuredList) []unstructured.Unstructured { return page.Items }
	return allPages(ctx, selector, c.resource(t, namespace).List, itemsOf)
}

// ListMetadata is like [Cluster.List], but reads only the metadata, and never reuses an answer.
func (c *Cluster) ListMetadata(
	ctx context.Context, t object.Type, namespace, selector string,
) ([]metav1.PartialObjectMetadata, error) {
	client := c.metadata.Resource(t.Resource).Namespace(namespace)
	itemsOf := func(page *metav1.PartialObjectMetadataList) []metav1.PartialObjectMetadata { return page.Items }
	return allPages(ctx, selector, client.List, itemsOf)
}

// allPages returns all items of a list, or none. It starts again if the API server has dropped the
// version that the former pages came from.
func allPages[Page metav1.ListInterface, Item any](
	ctx context.Context, selector string,
	list func(context.Context, metav1.ListOptions) (Page, error), items func(Page) []Item,
) ([]Item, error) {
	var all []Item
	options := metav1.ListOptions{LabelSelector: selector, Limit: pageSize}
	for starts := 1; ; {
		page, err := retry(ctx, func() (Page, error) { return list(ctx, options) })
		if apierrors.IsResourceExpired(err) && starts < listStarts {
			all = nil
			options.Continue = ""
			starts++
			continue
		}
		if err != nil {
			return nil, err
		}

		all = append(all, items(page)...)
		options.Continue = page.GetContinue()
		if options.Continue == "" {
			return all, nil
		}
	}
}

const (
	// pageSize is the number of objects that one LIST request asks for.
	pageSize = 500
	// listStarts is how often a list begins with its first page.
	listStarts = 3
)

// resource returns the client for the objects of a type. For a cluster-scoped type, it ignores the namespace.
func (c *Cluster) resource(t object.Type, namespace string) dynamic.ResourceInterface {
	if !t.Namespaced {
		return typedClient{c.dynamic.Resource(t.Resource), t}
	}
	return typedClient{c.dynamic.Resource(t.Resource).Namespace(namespace), t}
}
