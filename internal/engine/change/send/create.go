package send

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Create creates an object that must not exist yet. Depending on the update policy it sends a
// POST, or a server-side apply that the API server refuses if the object exists.
func Create(
	ctx context.Context, s *session.Access, change *decide.Change, obj *unstructured.Unstructured, mode cluster.Mode,
) (*unstructured.Unstructured, error) {
	if change.Policies.Update == component.UpdateReplace || change.Policies.Update == component.UpdateRecreate {
		return s.Cluster.Create(ctx, change.Type, obj, mode)
	}

	// With this version as a precondition, an existing object causes a conflict instead of being overwritten.
	obj.SetResourceVersion(cluster.CreateOnly)
	return s.Cluster.Apply(ctx, change.Type, obj, mode)
}
