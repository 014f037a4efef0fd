package cluster

import (
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Types that the provider uses for itself. They need no discovery.
var (
	PVCType            = namespaced(corev1.SchemeGroupVersion, "PersistentVolumeClaim", "persistentvolumeclaims")
	EventType          = namespaced(corev1.SchemeGroupVersion, "Event", "events")
	JobType            = namespaced(schema.GroupVersion{Group: "batch", Version: "v1"}, "Job", "jobs")
	LeaseType          = namespaced(coordinationv1.SchemeGroupVersion, "Lease", "leases")
	PodType            = namespaced(corev1.SchemeGroupVersion, "Pod", "pods")
	ServiceType        = namespaced(corev1.SchemeGroupVersion, "Service", "services")
	ServiceAccountType = namespaced(corev1.SchemeGroupVersion, "ServiceAccount", "serviceaccounts")
	NamespaceType      = object.Type{
		GVK:      corev1.SchemeGroupVersion.WithKind("Namespace"),
		Resource: corev1.SchemeGroupVersion.WithResource("namespaces"),
	}
)

func namespaced(gv schema.GroupVersion, kind, resource string) object.Type {
	return object.Type{GVK: gv.WithKind(kind), Resource: gv.WithResource(resource), Namespaced: true}
}

// BuiltinType returns the type of a kind that all supported clusters serve in version v1, such as a StatefulSet or a CRD.
// Of the kinds without a namespace, it knows only those that hold data.
func BuiltinType(kind schema.GroupKind) object.Type {
	gvk := kind.WithVersion("v1")
	resource, _ := meta.UnsafeGuessKindToResource(gvk)
	isClusterScoped := kind == object.NamespaceKind || kind == object.VolumeKind || kind == object.CRDKind
	return object.Type{GVK: gvk, Resource: resource, Namespaced: !isClusterScoped}
}
