package observe

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// ListForRemoval is [ListOwned] for the objects that leave a component. If all their CRDs stay in the cluster, like
// those of a chart's crds/ folder, it reads only the metadata of these. CRDs are large, and that is enough to remove
// their ownership labels.
func ListForRemoval(
	ctx context.Context, s *session.Access, owner component.Owner, items []record.Item, keepsCRDs bool,
) (LiveObjects, error) {
	read := func(ctx context.Context, target ListTarget, selector string) ([]unstructured.Unstructured, error) {
		if keepsCRDs && target.GVK.GroupKind() == crd.Kind {
			if list, ok := ListMetadata(ctx, s, target, selector); ok {
				return list, nil
			}
		}
		return ListIn(ctx, s, target, selector, items, Refuse)
	}
	live, err := listUnderEachLabel(ctx, s, owner, items, read)
	if err != nil {
		return live, err
	}

	// The LIST lacks the objects whose ownership label a controller has overwritten.
	return live, addOverwritten(ctx, s, owner, items, live)
}

// ListMetadata reads only the metadata of a target. After any error, ok is false, and the caller continues
// with [ListIn].
func ListMetadata(
	ctx context.Context, s *session.Access, target ListTarget, selector string,
) (list []unstructured.Unstructured, ok bool) {
	served, err := s.Cluster.Catalog.AnyTypeFor(ctx, target.GVK)
	if err != nil {
		return nil, false
	}
	found, err := s.Cluster.ListMetadata(ctx, served, target.Namespace, selector)
	if err != nil {
		return nil, false
	}

	list = make([]unstructured.Unstructured, len(found))
	for i := range found {
		list[i].Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(&found[i])
		if err != nil {
			return nil, false
		}
		// The answer has the kind PartialObjectMetadata.
		list[i].SetGroupVersionKind(served.GVK)
	}
	return list, true
}
