package diagnosis

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// RemainingPods returns the pods of a workload that Kubernetes has yet to remove. Pods of others can
// have the same labels, and pods that have ended, such as evicted ones, can stay for a long time.
func RemainingPods(workload object.ID, pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		ended := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		return ended && pod.DeletionTimestamp == nil || !controls(workload, pod)
	})
}

// controls reports whether a pod belongs to a workload. A Deployment names its ReplicaSets after the
// hash of their pods.
func controls(workload object.ID, pod *corev1.Pod) bool {
	kind, name := workload.Kind, workload.Name
	if kind == "Deployment" {
		kind, name = "ReplicaSet", name+"-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	}
	owner := metav1.GetControllerOf(pod)
	return owner != nil && owner.Kind == kind && owner.Name == name
}
