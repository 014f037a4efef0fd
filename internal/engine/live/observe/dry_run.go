package observe

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// DryRunApply returns what the API server would make of the live object if obj was applied.
func DryRunApply(
	ctx context.Context, s *session.Access, served object.Type, obj, live *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	obj.SetUID(live.GetUID())
	return s.Cluster.Apply(ctx, served, obj, cluster.DryRun)
}

// DryRunReplace returns what the API server would make of an object that replaces the live one. It
// ignores changes of the live object since it was read, because controllers write the status at any
// time.
func DryRunReplace(
	ctx context.Context, s *session.Access, served object.Type, put *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	for attempt := 1; ; attempt++ {
		predicted, err := s.Cluster.Replace(ctx, served, put, cluster.DryRun)
		if cluster.ReasonOf(err) != cluster.Conflict || attempt == cluster.ConflictAttempts {
			return predicted, err
		}
		live, unread := s.Cluster.Get(ctx, served, put.GetNamespace(), put.GetName())
		if unread != nil || live.GetUID() != put.GetUID() {
			return nil, err
		}
		put.SetResourceVersion(live.GetResourceVersion())
	}
}

// RetryAsReplace repeats a refused dry-run of an apply as a replacement. The real apply first takes
// over fields of other managers. Without this, an apply can give an invalid object, for example
// with a port that kubectl has changed beside the original one.
func RetryAsReplace(
	ctx context.Context, s *session.Access, served object.Type, obj, live *unstructured.Unstructured, refused error,
) (*unstructured.Unstructured, error) {
	if cluster.ReasonOf(refused) != cluster.Invalid {
		return nil, refused
	}
	predicted, err := DryRunReplace(ctx, s, served, cluster.Replacement(obj, live))
	if err != nil {
		return nil, refused
	}
	return predicted, nil
}
