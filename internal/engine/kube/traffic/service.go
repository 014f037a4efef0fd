package traffic

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// IsService reports whether an object is a Service of Kubernetes.
func IsService(id object.ID) bool { return id.Group == "" && id.Kind == "Service" }

// TypeOf returns the type of a Service; empty if its manifest has none.
func TypeOf(service map[string]any) corev1.ServiceType {
	return corev1.ServiceType(textAt(service, "spec", "type"))
}

// IsHeadless reports whether the clients of a Service connect to the addresses of its pods.
func IsHeadless(service map[string]any) bool {
	return textAt(service, "spec", "clusterIP") == corev1.ClusterIPNone
}

// HasLoadBalancer reports whether a live object is a Service whose load balancer has an address. live may be nil.
func HasLoadBalancer(live *unstructured.Unstructured) bool {
	if live == nil || !IsService(object.IDOf(live)) || live.GetDeletionTimestamp() != nil {
		return false
	}
	addresses := jsonvalue.Items(jsonvalue.At(live.Object, "status", "loadBalancer", "ingress"))
	return TypeOf(live.Object) == corev1.ServiceTypeLoadBalancer && len(addresses) > 0
}

// textAt returns the string at a path; empty if the field is missing or has another type.
func textAt(content any, path ...string) string {
	text, _ := jsonvalue.At(content, path...).(string)
	return text
}
