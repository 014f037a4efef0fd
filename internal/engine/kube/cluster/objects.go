package cluster

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Get reads one object.
func (c *Cluster) Get(ctx context.Context, t object.Type, namespace, name string) (*unstructured.Unstructured, error) {
	found, err := request{c, t.Resource, namespace, name, ""}.once(ctx, func() ([]unstructured.Unstructured, error) {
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

// List reads all objects of a type that match a label selector, in one namespace or, if namespace
// is empty, in all.
func (c *Cluster) List(ctx context.Context, t object.Type, namespace, selector string) ([]unstructured.Unstructured, error) {
	return request{c, t.Resource, namespace, "", selector}.once(ctx, func() ([]unstructured.Unstructured, error) {
		return c.list(ctx, t, namespace, selector)
	})
}

func (c *Cluster) list(ctx context.Context, t object.Type, namespace, selector string) ([]unstructured.Unstructured, error) {
	var all []unstructured.Unstructured
	options := metav1.ListOptions{LabelSelector: selector, Limit: pageSize}
	for {
		page, err := retry(ctx, func() (*unstructured.UnstructuredList, error) {
			return c.resource(t, namespace).List(ctx, options)
		})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Items...)
		if options.Continue = page.GetContinue(); options.Continue == "" {
			return all, nil
		}
	}
}

// ListMetadata is like [Cluster.List] but reads only the metadata.
func (c *Cluster) ListMetadata(ctx context.Context, t object.Type, namespace, selector string) ([]metav1.PartialObjectMetadata, error) {
	var all []metav1.PartialObjectMetadata
	options := metav1.ListOptions{LabelSelector: selector, Limit: pageSize}
	for {
		page, err := retry(ctx, func() (*metav1.PartialObjectMetadataList, error) {
			return c.metadata.Resource(t.Resource).Namespace(namespace).List(ctx, options)
		})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Items...)
		if options.Continue = page.GetContinue(); options.Continue == "" {
			return all, nil
		}
	}
}

// pageSize is the number of objects that one LIST request asks for.
const pageSize = 500

func (c *Cluster) resource(t object.Type, namespace string) dynamic.ResourceInterface {
	if !t.Namespaced {
		return c.dynamic.Resource(t.Resource)
	}
	return c.dynamic.Resource(t.Resource).Namespace(namespace)
}
