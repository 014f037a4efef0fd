package object

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// HasControllerFinalizer reports whether an object has a finalizer besides those of Kubernetes itself.
func HasControllerFinalizer(live metav1.Object) bool {
	return slices.ContainsFunc(live.GetFinalizers(), func(name string) bool {
		// A finalizer is DOMAIN/NAME, such as kubernetes.io/pvc-protection, or only a name.
		domain, _, _ := strings.Cut(name, "/")
		return !slices.Contains(builtinFinalizers, domain)
	})
}

// builtinFinalizers are the names or domains of the finalizers that Kubernetes sets.
var builtinFinalizers = []string{
	metav1.FinalizerDeleteDependents, metav1.FinalizerOrphanDependents, "kubernetes.io", "batch.kubernetes.io", "service.kubernetes.io",
	"customresourcecleanup.apiextensions.k8s.io",
}

// IsGoneOrTerminating reports whether a live object is nil, or is being deleted.
func IsGoneOrTerminating(live *unstructured.Unstructured) bool {
	return live == nil || live.GetDeletionTimestamp() != nil
}
