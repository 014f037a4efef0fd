package cluster

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// A page of [Visit] has about visitedBytes of JSON, because a decoded object can take twenty times its size.
const (
	visitedBytes               = 1 << 20
	fewestVisited, mostVisited = 10, 50
)

// Visit calls a function for the objects of a type in all namespaces, and keeps only one page in memory. It stops
// after the page with which it has seen limit objects, and reports whether there are no more. Each page must arrive
// within the timeout.
func Visit(
	ctx context.Context, c *Cluster, t object.Type, limit int, timeout time.Duration,
	visit func(*unstructured.Unstructured),
) (complete bool, _ error) {
	// The first page is small, because the size of the objects is not known yet.
	options := metav1.ListOptions{Limit: int64(min(fewestVisited, limit))}
	for seen := 0; seen < limit; {
		limited, cancel := context.WithTimeout(ctx, timeout)
		page, err := retry(limited, func() (*unstructured.UnstructuredList, error) {
			return c.resource(t, "").List(limited, options)
		})
		cancel()
		if err != nil {
			return false, err
		}

		for i := range page.Items {
			visit(&page.Items[i])
		}
		seen += len(page.Items)

		options.Continue = page.GetContinue()
		if options.Continue == "" {
			return true, nil
		}
		options.Limit = int64(min(nextPageSize(page.Items), limit-seen))
	}
	return false, nil
}

// nextPageSize returns how many objects the next page may have, if they are as large as the largest of this one.
func nextPageSize(page []unstructured.Unstructured) int {
	largest := 1
	for i := range page {
		text, _ := page[i].MarshalJSON() // It was decoded from JSON.
		largest = max(largest, len(text))
	}
	return min(max(visitedBytes/largest, fewestVisited), mostVisited)
}
