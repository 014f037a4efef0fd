package helm

import (
	"context"
	"fmt"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// askingForMarks returns a lookup that asks for Helm's marks, unless it may find an object of a folder crds/. Helm does
// not mark these. If they had the marks, Kong's chart would render its CRDs as templates, too.
func (r *release) askingForMarks(ask lookup.Func) lookup.Func {
	crds := sync.OnceValue(func() []object.Manifest {
		// They count with skip_crds, too, because the component or its Helm release may have installed them earlier.
		files, _ := inParallel(r.chart.CRDs, r.decodeCRDs) // each pass reports their problems
		return slices.Concat(files...)
	})
	return func(q lookup.Query) (map[string]any, error) {
		q.HelmMarks = !slices.ContainsFunc(crds(), func(crd object.Manifest) bool {
			return crd.Object.GetKind() == q.Kind && (q.Name == "" || crd.Object.GetName() == q.Name)
		})
		return ask.Ask(q)
	}
}

// lookupProvider answers Helm's `lookup` with a [lookup.Func]. Helm requires a dynamic client, but
// only calls its methods Get and List.
type lookupProvider struct {
	lookup lookup.Func
	// helpers answer the lookups of rewritten templates, see [helpersAPI].
	helpers map[string]any
}

// GetClientFor implements [helmlib.Cluster]. Every kind has a client. The client of an
// unknown kind finds no objects. All kinds count as namespaced, so that the lookup gets the
// namespace from the template.
func (p lookupProvider) GetClientFor(apiVersion, kind string) (dynamic.NamespaceableResourceInterface, bool, error) {
	return lookupClient{provider: p, apiVersion: apiVersion, kind: kind}, true, nil
}

// lookupClient is a dynamic client that can only read. The embedded interface is nil, because Helm
// calls no other methods.
type lookupClient struct {
	dynamic.NamespaceableResourceInterface
	provider                    lookupProvider
	apiVersion, kind, namespace string
}

// Namespace returns a client for one namespace.
func (c lookupClient) Namespace(namespace string) dynamic.ResourceInterface {
	c.namespace = namespace
	return c
}

// Get answers a lookup with a name.
func (c lookupClient) Get(_ context.Context, name string, _ metav1.GetOptions, _ ...string) (*unstructured.Unstructured, error) {
	if c.apiVersion == helpersAPI {
		// This is no lookup of the chart. A rewritten template fetches the functions that return stored random values.
		return &unstructured.Unstructured{Object: c.provider.helpers}, nil
	}
	content, err := c.read(name)
	if err != nil {
		return nil, err
	}
	return &unstructured.Unstructured{Object: content}, nil
}

// List answers a lookup without a name.
func (c lookupClient) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	content, err := c.read("")
	if err != nil {
		return nil, err
	}

	list := &unstructured.UnstructuredList{Object: content}
	items, _ := content["items"].([]any)
	for _, item := range items {
		if object, ok := item.(map[string]any); ok {
			list.Items = append(list.Items, unstructured.Unstructured{Object: object})
		}
	}
	return list, nil
}

// read returns an object or a list. If it does not exist, the error is the one that Helm turns into
// an empty map.
func (c lookupClient) read(name string) (map[string]any, error) {
	query := lookup.Query{APIVersion: c.apiVersion, Kind: c.kind, Namespace: c.namespace, Name: name}
	content, err := c.provider.lookup.Ask(query)
	if err != nil {
		return nil, fmt.Errorf("lookup of %s %q in namespace %q: %w", c.kind, name, c.namespace, err)
	}
	if content == nil {
		return nil, apierrors.NewNotFound(schema.GroupResource{Resource: c.kind}, name)
	}
	return content, nil
}
