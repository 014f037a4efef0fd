package object

import "k8s.io/apimachinery/pkg/runtime/schema"

// Kinds of Kubernetes that get special treatment.
var (
	APIServiceKind  = schema.GroupKind{Group: "apiregistration.k8s.io", Kind: "APIService"}
	CRDKind         = schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}
	NamespaceKind   = schema.GroupKind{Kind: "Namespace"}
	SecretKind      = schema.GroupKind{Kind: "Secret"}
	ConfigMapKind   = schema.GroupKind{Kind: "ConfigMap"}
	JobKind         = schema.GroupKind{Group: "batch", Kind: "Job"}
	PodKind         = schema.GroupKind{Kind: "Pod"}
	DaemonSetKind   = schema.GroupKind{Group: "apps", Kind: "DaemonSet"}
	StatefulSetKind = schema.GroupKind{Group: "apps", Kind: "StatefulSet"}
	VolumeKind      = schema.GroupKind{Kind: "PersistentVolume"}
	PVCKind         = schema.GroupKind{Kind: "PersistentVolumeClaim"}
)

// ClassKinds are the kinds that others refer to by name, such as storage classes.
var ClassKinds = []schema.GroupKind{
	{Group: "networking.k8s.io", Kind: "IngressClass"}, {Group: "node.k8s.io", Kind: "RuntimeClass"},
	{Group: "scheduling.k8s.io", Kind: "PriorityClass"}, {Group: "storage.k8s.io", Kind: "StorageClass"},
}

// Type is a kind as an API server serves it.
type Type struct {
	GVK        schema.GroupVersionKind
	Resource   schema.GroupVersionResource
	Namespaced bool
}

// BringsTypes reports whether an object is a CRD or an APIService, which add types to the API
// server.
func BringsTypes(id ID) bool {
	kind := id.GroupKind()
	return kind == CRDKind || kind == APIServiceKind
}

// ControlsPods reports whether objects of a kind create and delete pods.
func ControlsPods(kind schema.GroupKind) bool {
	return kind.Group == "apps" || kind.Group == "batch" || kind == schema.GroupKind{Kind: "ReplicationController"}
}

// ComesWithNamespace reports whether Kubernetes creates an object in every namespace.
func ComesWithNamespace(kind, name string) bool {
	return (kind == "ConfigMap" && name == "kube-root-ca.crt") || (kind == "ServiceAccount" && name == "default")
}
