package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PodCause names the first pod that is held up, and the reason; empty if there is none. It quotes
// nothing that a container has written, and counts no restarts, so it rarely changes. The pods must be
// those of the latest revision.
func PodCause(pods []*corev1.Pod) string {
	isNewest := func(types.UID) bool { return true }
	for _, pod := range withoutReplaced(pods, isNewest) {
		if cause := causeOfPod(pod); cause != "" && pod.DeletionTimestamp == nil {
			return fmt.Sprintf("pod %s: %s", podName(pod), cause)
		}
	}
	return ""
}

func causeOfPod(pod *corev1.Pod) string {
	if why, refused := unscheduled(pod); refused {
		return "not scheduled" + detail(why)
	}
	if hasEnded(pod) && pod.Status.Reason != "" {
		return pod.Status.Reason
	}
	starting := ""
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		waiting := container.State.Waiting
		ended := cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
		switch {
		case container.Ready:
		case waiting != nil && strings.Contains(waiting.Reason, "Image"):
			return waiting.Reason + detail(container.Image)
		case ended != nil && ended.ExitCode != 0:
			return fmt.Sprintf("container %s ended with exit code %d%s", container.Name, ended.ExitCode, detail(ended.Reason))
		case waiting != nil && waiting.Message != "":
			return waiting.Reason + detail(waiting.Message)
		case waiting != nil:
			starting = cmp.Or(starting, waiting.Reason)
		case container.State.Running != nil:
			starting = cmp.Or(starting, "container "+container.Name+" is running, but not ready")
		}
	}
	return starting
}

// detail is like [remark] for a text that is not masked yet, and thus must not be shortened.
func detail(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}
