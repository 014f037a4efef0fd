package diagnosis

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// RemainingPods returns the pods of a workload that Kubernetes has yet to remove. Pods of others can
// have the same labels, and pods that have ended, such as evicted ones, can stay for a long time.
func RemainingPods(workload object.ID, pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		isLeftover := hasEnded(pod) && pod.DeletionTimestamp == nil
		// Without a UID, OwnsPod compares the name of the workload.
		return isLeftover || !object.OwnsPod(workload, "", pod)
	})
}

// TerminatingPods names the pods that have outlasted a wait, with their nodes.
func TerminatingPods(pods []*corev1.Pod) string {
	names := make([]string, len(pods))
	for i, pod := range pods {
		names[i] = podOnNode(pod)
	}
	return phrase.Counted(len(names), "pod is", "pods are") + " still terminating: " + phrase.Listed(names)
}
