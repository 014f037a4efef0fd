package engine_test

import (
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// deletedNamespace returns a Namespace that a component deletes although it has existed before.
func deletedNamespace(name string) string {
	return "{apiVersion: v1, kind: Namespace, metadata: {name: " + name + ", annotations: {terraform-provider-component/delete-policy: delete}}}\n---\n"
}

// destroyNamespace ends a history. A further component adopts the Namespace, and is destroyed. A PVC must block that,
// unless a component has created and left it. Once the user has deleted all PVCs and some other objects, nothing that
// the history has left behind may block it.
func (r *rig) destroyNamespace(name string, givenUp ...string) {
	r.Helper()
	fresh := &rig{T: r.T, wire: &wire{}, others: r.others, kubeconfig: r.kubeconfig, namespace: name}
	fresh.engine = fresh.newEngine(fresh.options, nil)
	platform := fresh.story("platform", deletedNamespace(name))
	platform.mustApply()

	claims, err := r.others.List(r.Context(), cluster.PVCType, name, "")
	r.must(err)
	lasts := func(claim unstructured.Unstructured) bool {
		labels := fresh.engine.Access().OwnerLabels()
		isDisposable := labels.IsDisowned(&claim) && !labels.IsAdopted(&claim) &&
			!component.DeletePolicyOf(claim.GetAnnotations(), labels.Prefix).Orphans(true)
		return claim.GetDeletionTimestamp() == nil && len(claim.GetOwnerReferences()) == 0 && !isDisposable
	}
	if slices.ContainsFunc(claims, lasts) {
		platform.wantError(platform.destroy(), "still in use")
	}

	for _, claim := range claims {
		givenUp = append(givenUp, "PersistentVolumeClaim/"+name+"/"+claim.GetName())
	}
	for _, id := range givenUp {
		r.removeIfPresent(id)
	}
	platform.mustDestroy()
	r.compare(true, r.live("Namespace/"+name) == nil)
}

// removeIfPresent deletes an object that may be gone already.
func (r *rig) removeIfPresent(id string) {
	r.Helper()
	obj := r.named(id)
	err := r.client(obj).Delete(r.Context(), obj.GetName(), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)})
	if !apierrors.IsNotFound(err) {
		r.must(err)
	}
}
