package inputs

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// ReadReference reads the data of a Secret or ConfigMap. It returns nil if the object is optional and missing.
// field is the attribute that refers to it, for errors.
//
// The run may still create the cluster, the permission or the object. So the lack of each is a
// [*fault.MissingInputError], which lets a plan go on with unknown objects.
func ReadReference(
	ctx context.Context, s *session.Access, field string, ref component.Reference,
) (map[string][]byte, error) {
	if s.Cluster == nil {
		return nil, &fault.MissingInputError{
			Field: field,
			What:  fmt.Sprintf("%s, referenced by %s, cannot be read before the cluster is known.", ref, field),
		}
	}

	id := object.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
	live, err := s.Get(ctx, referenceTypes[ref.Kind], id)
	switch {
	case cluster.ReasonOf(err) == cluster.Forbidden:
		return nil, &fault.MissingInputError{
			Field: field,
			What:  fmt.Sprintf("%s, referenced by %s, cannot be read: %s", id, field, s.ServerText(id, err)),
		}
	case err != nil:
		return nil, err
	case live == nil && ref.Optional:
		return nil, nil
	case live == nil:
		return nil, &fault.MissingInputError{
			Field:  field,
			Absent: id.String(), // With this, an apply waits for the object.
			What: fmt.Sprintf(
				"%s, referenced by %s, does not exist. Create it, or add the resource that creates it to depends_on.", id, field),
		}
	}
	return object.DataOf(live), nil
}

// referenceTypes are the types that references may have, by kind. They need no discovery.
var referenceTypes = map[string]object.Type{
	"Secret": {
		GVK:        corev1.SchemeGroupVersion.WithKind("Secret"),
		Resource:   corev1.SchemeGroupVersion.WithResource("secrets"),
		Namespaced: true,
	},
	"ConfigMap": {
		GVK:        corev1.SchemeGroupVersion.WithKind("ConfigMap"),
		Resource:   corev1.SchemeGroupVersion.WithResource("configmaps"),
		Namespaced: true,
	},
}
