package diagnosis

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// ListPods reads the pods of a namespace that match a label selector, as the provider's own user, and not as an
// impersonated service account. It leaves out a pod that cannot be decoded.
func ListPods(ctx context.Context, s *session.Access, namespace, selector string) ([]*corev1.Pod, error) {
	items, err := s.ProviderCluster().List(ctx, cluster.PodType, namespace, selector)
	var pods []*corev1.Pod
	for i := range items {
		pod := new(corev1.Pod)
		decodeErr := runtime.DefaultUnstructuredConverter.FromUnstructured(items[i].Object, pod)
		if decodeErr == nil {
			pods = append(pods, pod)
		}
	}
	return pods, err
}

// SelectorOf returns the label selector for the pods of a workload; empty if it has none.
func SelectorOf(workload *unstructured.Unstructured) string {
	// A ReplicationController has plain labels, which default to those of its template.
	if workload.GetKind() == "ReplicationController" {
		plain, _, _ := unstructured.NestedStringMap(workload.Object, "spec", "selector")
		if len(plain) == 0 {
			plain, _, _ = unstructured.NestedStringMap(workload.Object, "spec", "template", "metadata", "labels")
		}
		return labels.Set(plain).String()
	}

	content, _, _ := unstructured.NestedMap(workload.Object, "spec", "selector")
	var written metav1.LabelSelector
	if runtime.DefaultUnstructuredConverter.FromUnstructured(content, &written) != nil {
		return ""
	}
	selector, err := metav1.LabelSelectorAsSelector(&written)
	if err != nil {
		return ""
	}
	return selector.String()
}
