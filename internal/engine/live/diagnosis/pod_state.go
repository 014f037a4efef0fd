package diagnosis

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// ownStateText describes a problem of a pod as a whole; empty if there is none, or if the lines about its containers
// and its scheduling explain it. clean masks the secrets in a text.
func ownStateText(pod *corev1.Pod, clean func(string) string) string {
	// The order matters: a terminating pod can still be ready, and a reason such as Evicted explains why the
	// containers have ended. The phase only counts if nothing else explains the pod.
	switch {
	case pod.DeletionTimestamp != nil:
		return "terminating"
	case status.IsPodReady(pod):
		return ""
	case pod.Status.Reason != "":
		return pod.Status.Reason + remark(cleaned(pod.Status.Message, clean))
	case isHeldUp(pod):
		return ""
	case pod.Status.Phase == corev1.PodPending && pod.Spec.NodeName == "":
		return "Pending, no scheduler has given it a node"
	case pod.Status.Phase == corev1.PodPending:
		return "Pending, its node has not started it"
	case pod.Status.Phase == corev1.PodRunning:
		// When a node dies, Kubernetes changes only the condition Ready of its pods. Their containers still look ready.
		return unreadyText(pod, clean)
	case pod.Status.Phase == corev1.PodSucceeded:
		return ""
	}
	return string(pod.Status.Phase)
}

// unreadyText gives the reason of the condition Ready, such as a readiness gate. For a dead node, there is none.
func unreadyText(pod *corev1.Pod, clean func(string) string) string {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady && condition.Reason != "" {
			return "not ready: " + condition.Reason + remark(cleaned(condition.Message, clean))
		}
	}
	return "not ready, although its node last reported ready containers"
}

// isHeldUp reports whether the scheduler or a container explains why a pod is not ready.
func isHeldUp(pod *corev1.Pod) bool {
	_, refused := unscheduled(pod)
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	return refused || slices.ContainsFunc(containers, func(container corev1.ContainerStatus) bool { return !container.Ready })
}

// heldUpFirst puts those pods first that the scheduler or a container holds up, unless they are terminating. Otherwise
// the many pods of a dead node could push a crashing one out of a message.
func heldUpFirst(pods []*corev1.Pod) []*corev1.Pod {
	var first, rest []*corev1.Pod
	for _, pod := range pods {
		if isHeldUp(pod) && pod.DeletionTimestamp == nil {
			first = append(first, pod)
		} else {
			rest = append(rest, pod)
		}
	}
	return append(first, rest...)
}

// podOnNode returns the name of a pod, with its node if it has one. For an unscheduled pod of a DaemonSet, that is the
// node which it waits for.
func podOnNode(pod *corev1.Pod) string {
	if pod.Spec.NodeName == "" {
		return podName(pod)
	}
	return pod.Name + " (node " + pod.Spec.NodeName + ")"
}
