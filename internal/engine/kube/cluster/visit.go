package cluster

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// visitedPage is the number of objects in a page of [Visit]. Decoded, an object can take twenty times its size.
const visitedPage = 50

// Visit calls a function for the objects of a type in all namespaces, and keeps only one page in memory.
// It stops after the page that reaches the limit, and reports whether it has seen all objects. Each page
// must arrive within the given time.
func Visit(
	ctx context.Context, c *Cluster, t object.Type, limit int, patience time.Duration, visit func(*unstructured.Unstructured),
) (complete bool, _ error) {
	options := metav1.ListOptions{Limit: int64(min(visitedPage, limit))}
	for seen := 0; seen < limit; {
		limited, cancel := context.WithTimeout(ctx, patience)
		page, err := retry(limited, func() (*unstructured.UnstructuredList, error) { return c.resource(t, "").List(limited, options) })
		cancel()
		if err != nil {
			return false, err
		}
		for i := range page.Items {
			visit(&page.Items[i])
		}
		seen += len(page.Items)
		if options.Continue = page.GetContinue(); options.Continue == "" {
			return true, nil
		}
	}
	return false, nil
}
