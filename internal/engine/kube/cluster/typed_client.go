package cluster

import (
	"context"
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// conflictElsewhere is a conflict that is not about the object of the request. For example, admission
// updates the status of a quota, and can lose a race for it.
type conflictElsewhere struct{ error }

func (e conflictElsewhere) Unwrap() error { return e.error }

// typedClient is the client for one type. Its writes tell a [conflictElsewhere] from other conflicts.
type typedClient struct {
	dynamic.ResourceInterface
	served object.Type
}

func (c typedClient) Create(
	ctx context.Context, obj *unstructured.Unstructured, options metav1.CreateOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Create(ctx, obj, options, sub...)
	return written, c.locate(err, obj.GetName())
}

func (c typedClient) Update(
	ctx context.Context, obj *unstructured.Unstructured, options metav1.UpdateOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Update(ctx, obj, options, sub...)
	return written, c.locate(err, obj.GetName())
}

func (c typedClient) Patch(
	ctx context.Context, name string, kind types.PatchType, patch []byte, options metav1.PatchOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Patch(ctx, name, kind, patch, options, sub...)
	return written, c.locate(err, name)
}

func (c typedClient) Delete(ctx context.Context, name string, options metav1.DeleteOptions, sub ...string) error {
	return c.locate(c.ResourceInterface.Delete(ctx, name, options, sub...), name)
}

// locate marks a conflict that is not about the object with the given name. The API server names either
// the resource or the kind. An aggregated API may store an object as another type, but keeps its name.
func (c typedClient) locate(err error, name string) error {
	answer, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || answer.ErrStatus.Reason != metav1.StatusReasonConflict || answer.ErrStatus.Details == nil {
		return err
	}
	about := answer.ErrStatus.Details
	if about.Kind == "" || about.Kind == c.served.Resource.Resource || about.Kind == c.served.GVK.Kind {
		return err
	}
	if about.Name == name && !strings.HasSuffix(about.Kind, "resourcequotas") {
		return err
	}
	return conflictElsewhere{err}
}
