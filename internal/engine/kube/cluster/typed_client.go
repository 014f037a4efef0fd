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

// unrelatedError is an answer that is not about the object or the type of the request. For example,
// admission can lose a race for the status of a quota. Its reason is [Transient].
type unrelatedError struct{ error }

func (e unrelatedError) Unwrap() error { return e.error }

// typedClient is the dynamic client for one type. It knows what a request is about, so it can tell an [unrelatedError]
// from other errors. Its methods only pass the request on, and mark such errors.
type typedClient struct {
	dynamic.ResourceInterface
	served object.Type
}

func (c typedClient) Get(
	ctx context.Context, name string, options metav1.GetOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	found, err := c.ResourceInterface.Get(ctx, name, options, sub...)
	return found, c.markUnrelated(err, name)
}

func (c typedClient) List(ctx context.Context, options metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	found, err := c.ResourceInterface.List(ctx, options)
	return found, c.markUnrelated(err, "")
}

func (c typedClient) Create(
	ctx context.Context, obj *unstructured.Unstructured, options metav1.CreateOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Create(ctx, obj, options, sub...)
	return written, c.markUnrelated(err, obj.GetName())
}

func (c typedClient) Update(
	ctx context.Context, obj *unstructured.Unstructured, options metav1.UpdateOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Update(ctx, obj, options, sub...)
	return written, c.markUnrelated(err, obj.GetName())
}

func (c typedClient) Patch(
	ctx context.Context, name string, kind types.PatchType, patch []byte, options metav1.PatchOptions, sub ...string,
) (*unstructured.Unstructured, error) {
	written, err := c.ResourceInterface.Patch(ctx, name, kind, patch, options, sub...)
	return written, c.markUnrelated(err, name)
}

func (c typedClient) Delete(ctx context.Context, name string, options metav1.DeleteOptions, sub ...string) error {
	return c.markUnrelated(c.ResourceInterface.Delete(ctx, name, options, sub...), name)
}

// markUnrelated turns an answer that is not about the object with the given name into an [unrelatedError]. It returns
// other errors, and nil, as they are. name is empty for a list.
func (c typedClient) markUnrelated(err error, name string) error {
	answer, ok := errors.AsType[*apierrors.StatusError](err)
	if ok && (c.isOtherConflict(answer.ErrStatus, name) || c.isMisrouted(err)) {
		return unrelatedError{err}
	}
	return err
}

// isOtherConflict reports whether a conflict is about another object than the one with the given name.
func (c typedClient) isOtherConflict(s metav1.Status, name string) bool {
	if s.Reason != metav1.StatusReasonConflict || s.Details == nil {
		return false
	}

	// The API server names either the resource or the kind. A conflict without a kind counts as this object's.
	kind := s.Details.Kind
	if kind == "" || kind == c.served.Resource.Resource || kind == c.served.GVK.Kind {
		return false
	}

	// An aggregated API may store an object as another type, but keeps its name. So the name decides, except for a
	// quota, which can have the same name by chance.
	return s.Details.Name != name || strings.HasSuffix(kind, "resourcequotas")
}

// isMisrouted reports whether a 404 comes from a proxy that has no route to the API server. Such an answer is no
// Status, which client-go calls an unexpected server error. The API server answers likewise for a type that it does
// not serve, but a built-in type in version v1 does not disappear.
func (c typedClient) isMisrouted(err error) bool {
	stable := c.served.Resource.Version == "v1" && object.IsBuiltin(c.served.Resource.Group)
	return stable && apierrors.IsNotFound(err) && apierrors.IsUnexpectedServerError(err)
}
