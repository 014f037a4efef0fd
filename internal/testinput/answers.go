package testinput

import (
	"errors"
	"fmt"
	"io"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

var deployments = schema.GroupResource{Group: "apps", Resource: "deployments"}

// Failures of a request about the Deployment shop/web.
var (
	ErrGone        error = apierrors.NewNotFound(deployments, "web")
	ErrNoNamespace error = apierrors.NewNotFound(schema.GroupResource{Resource: "namespaces"}, "shop")
	ErrConflict    error = apierrors.NewConflict(deployments, "web", errors.New("the object has been modified"))
	ErrForbidden         = Refusal("ada", deployments, "shop")
	ErrDenied      error = apierrors.NewBadRequest(`admission webhook "policy" denied the request`)
	ErrWebhookDown error = apierrors.NewInternalError(errors.New(`failed calling webhook "policy"`))
	ErrLoggedOut   error = apierrors.NewUnauthorized("the token has expired")
	ErrUnreachable       = io.ErrUnexpectedEOF
	ErrImmutable   error = apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web",
		field.ErrorList{field.Invalid(field.NewPath("spec", "selector"), "", "field is immutable")})
)

// Refusal returns the answer of RBAC to a user without permission to patch a resource in a namespace.
func Refusal(user string, resource schema.GroupResource, namespace string) error {
	words := fmt.Sprintf("User %q cannot patch resource %q in API group %q in the namespace %q",
		user, resource.Resource, resource.Group, namespace)
	return apierrors.NewForbidden(resource, "web", errors.New(words))
}
