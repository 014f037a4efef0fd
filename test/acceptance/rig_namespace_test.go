package acceptance

import (
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// destroyNamespace ends a history whose state is empty. The user deletes all PVCs and some other objects. Then a further
// component adopts the Namespace, and nothing that the history has left behind may block its destroy.
func (s *story) destroyNamespace(givenUp ...string) {
	s.Helper()
	claims, _ := s.resource("PersistentVolumeClaim/NAMESPACE/all")
	s.succeeds(claims.DeleteCollection(s.ctx, metav1.DeleteOptions{}, metav1.ListOptions{}))
	for _, id := range givenUp {
		resource, name := s.resource(id)
		err := resource.Delete(s.ctx, name, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)})
		if !apierrors.IsNotFound(err) {
			s.succeeds(err)
		}
	}

	s.file("platform/namespace.yaml",
		"{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE, annotations: {terraform-provider-component/delete-policy: delete}}}")
	s.file("main.tf", `
resource "component" "platform" {
  name      = "platform"
  namespace = "NAMESPACE"
  source    = { directory = "./platform" }
}
`)
	s.terraform(0, approved...)
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.expectGone("Namespace/NAMESPACE")
}
