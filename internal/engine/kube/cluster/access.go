package cluster

import (
	"context"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Permission is an action that needs a permission: a verb on the objects of a type, in a namespace if
// the type has one. If Name is set, it is about that object only.
type Permission struct {
	Verb            string
	Type            object.Type
	Namespace, Name string
}

// May reports whether the user of the connection has a permission. It asks the API server with a
// SelfSubjectAccessReview.
func (c *Cluster) May(ctx context.Context, access Permission) (bool, error) {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Verb:      access.Verb,
			Namespace: access.Namespace,
			Name:      access.Name,
			Group:     access.Type.Resource.Group,
			Version:   access.Type.Resource.Version,
			Resource:  access.Type.Resource.Resource,
		},
	}}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(review)
	if err != nil {
		return false, err
	}

	asked := &unstructured.Unstructured{Object: content}
	asked.SetGroupVersionKind(accessReviews.GVK)
	// A review is a question. The API server fills in its status, and stores nothing.
	answer, err := c.Create(ctx, accessReviews, asked, Persist)
	if err != nil {
		return false, err
	}

	allowed, _, err := unstructured.NestedBool(answer.Object, "status", "allowed")
	return allowed, err
}

// accessReviews is the type of SelfSubjectAccessReviews. It is built in, so it needs no discovery.
var accessReviews = object.Type{
	GVK:      authorizationv1.SchemeGroupVersion.WithKind("SelfSubjectAccessReview"),
	Resource: authorizationv1.SchemeGroupVersion.WithResource("selfsubjectaccessreviews"),
}
