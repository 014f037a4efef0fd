package follow

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// Pod is a pod of an object, with its state in a word or two.
type Pod struct {
	Name, State string
	// Done means that it is ready, or has completed.
	Done bool
	live *corev1.Pod
}

func podsOf(pods []*corev1.Pod) []Pod {
	var all []Pod
	for _, pod := range pods {
		state := stateOf(pod)
		all = append(all, Pod{Name: pod.Name, State: state, Done: state == podReady || state == podCompleted, live: pod})
	}
	return all
}

const podReady, podCompleted = "Ready", "Completed"

// stateOf returns the state of a pod much like the column STATUS of "kubectl get pods". The most specific reason wins:
// the end of the pod, then the problem of a container, then that of the scheduler, and last the phase.
func stateOf(pod *corev1.Pod) string {
	switch {
	case pod.DeletionTimestamp != nil:
		return "Terminating"
	case pod.Status.Phase == corev1.PodSucceeded:
		return podCompleted
	}

	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if waiting := container.State.Waiting; waiting != nil && waiting.Reason != "" {
			return waiting.Reason
		}
		if ended := container.State.Terminated; ended != nil && ended.ExitCode != 0 && ended.Reason != "" {
			return ended.Reason
		}
	}

	for _, condition := range pod.Status.Conditions {
		isUnscheduled := condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse
		if isUnscheduled && condition.Reason != "" {
			return condition.Reason
		}
	}
	switch {
	case pod.Status.Phase != corev1.PodRunning, pod.Spec.RestartPolicy != corev1.RestartPolicyAlways:
		// The pod of a Job is only done when it has completed, so it must not count as ready while it runs.
		return string(pod.Status.Phase)
	case status.IsPodReady(pod):
		return podReady
	}
	return "Running, not ready"
}
