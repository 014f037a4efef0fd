package diagnosis

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// RemainingPods returns the pods of a workload that Kubernetes has yet to remove. Pods of others can
// have the same labels, and pods that have ended, such as evicted ones, can stay for a long time.
func RemainingPods(workload object.ID, pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		ended := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		return ended && pod.DeletionTimestamp == nil || !object.OwnsPod(workload, "", pod)
	})
}
