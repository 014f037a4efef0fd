package observe

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Resolve adds to the rendered objects what only the cluster knows: how their types are served, and the namespace of
// those whose scope the plan did not know. An object whose kind is not served stays as it is, and is also returned in
// the map.
func Resolve(
	ctx context.Context, s *session.Access, c component.Component, wants []*component.Want,
) ([]*component.Want, map[object.ID]*cluster.NotServedError, error) {
	resolved := make([]*component.Want, 0, len(wants))
	unserved := map[object.ID]*cluster.NotServedError{}

	// Discovery is asked once for each kind.
	answers := map[schema.GroupVersionKind]error{}
	types := map[schema.GroupVersionKind]object.Type{}
	for _, want := range wants {
		if want.Type.Resource.Resource != "" {
			// The CRD in the component says how the type is served.
			resolved = append(resolved, want)
			continue
		}

		gvk := want.Object.GroupVersionKind()
		if _, asked := answers[gvk]; !asked {
			types[gvk], answers[gvk] = s.Cluster.Catalog.TypeFor(ctx, gvk)
		}

		err := answers[gvk]
		if notServed, ok := errors.AsType[*cluster.NotServedError](err); ok {
			unserved[want.ID] = notServed
			resolved = append(resolved, want)
			continue
		}
		if err != nil {
			return nil, nil, s.ConnectionError(err)
		}
		resolved = append(resolved, WithType(want, types[gvk], c.ObjectNamespace()))
	}
	return resolved, unserved, nil
}

// WithType returns a copy of a rendered object with its type. A namespaced object without a namespace gets the given
// one, and a cluster-scoped object loses any that its manifest has.
func WithType(want *component.Want, served object.Type, namespace string) *component.Want {
	known := *want
	known.Type = served
	switch {
	case served.Namespaced && want.ID.Namespace == "":
		known.Object = want.Object.DeepCopy()
		known.Object.SetNamespace(namespace)
		known.ID.Namespace = namespace
	case !served.Namespaced && want.ID.Namespace != "":
		known.Object = want.Object.DeepCopy()
		unstructured.RemoveNestedField(known.Object.Object, "metadata", "namespace")
		known.ID.Namespace = ""
	}
	return &known
}
