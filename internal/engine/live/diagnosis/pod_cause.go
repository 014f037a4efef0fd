package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PodCause names the first pod that is not ready, and the reason; empty if there is none. It is for the status line of
// a wait. It quotes nothing that a container has written, and counts no restarts, so it rarely changes.
// The pods must be those of the latest revision.
func PodCause(pods []*corev1.Pod) string {
	isNewest := func(types.UID) bool { return true }
	for _, pod := range withoutReplaced(pods, isNewest) {
		// A terminating pod is not expected to become ready, so its state is no cause.
		if cause := causeOfPod(pod); cause != "" && pod.DeletionTimestamp == nil {
			return fmt.Sprintf("pod %s: %s", podName(pod), cause)
		}
	}
	return ""
}

// causeOfPod says in a few words why a pod is not ready; empty if neither the scheduler nor a container says so.
func causeOfPod(pod *corev1.Pod) string {
	if why, refused := unscheduled(pod); refused {
		return "not scheduled" + fullRemark(why)
	}
	if hasEnded(pod) && pod.Status.Reason != "" {
		return pod.Status.Reason // The containers of an evicted pod look as if they had crashed.
	}

	// A container that is only starting is the cause if no other one has a problem.
	starting := ""
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		waiting := container.State.Waiting
		ended := cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
		// The order matters: a problem with the image is more recent than an earlier crash. An exit code says more
		// than the message of CrashLoopBackOff, which also changes with each attempt.
		switch {
		case container.Ready:
		case waiting != nil && strings.Contains(waiting.Reason, "Image"):
			// For example, ErrImagePull, ImagePullBackOff or InvalidImageName.
			return waiting.Reason + fullRemark(container.Image)
		case ended != nil && ended.ExitCode != 0:
			return fmt.Sprintf("container %s ended with exit code %d%s", container.Name, ended.ExitCode, fullRemark(ended.Reason))
		case waiting != nil && waiting.Message != "":
			return waiting.Reason + fullRemark(waiting.Message)
		case waiting != nil:
			starting = cmp.Or(starting, waiting.Reason)
		case container.State.Running != nil:
			starting = cmp.Or(starting, "container "+container.Name+" is running, but not ready")
		}
	}
	return starting
}

// fullRemark returns a text in parentheses, or nothing for an empty one. Unlike [remark], it does not shorten the text,
// whose secrets are not masked yet. A secret that is cut in two would not be found.
func fullRemark(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}
