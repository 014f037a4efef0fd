package diagnosis

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Limits for what a message says about objects that are not ready.
const (
	podLimit   = 5 // pods of an object
	eventLimit = 3 // events of an object
	logLimit   = 3 // containers of an object whose log is quoted
	logLines   = 5
	// ExplainTime limits the time for finding this out.
	ExplainTime = 5 * time.Second
)

// HasFailed reports whether an object has failed permanently. live may be nil.
func HasFailed(live *unstructured.Unstructured) bool {
	return live != nil && status.Of(live, status.Hints{}).State == status.Failed
}

// ConditionLines returns the conditions of an object that indicate a problem and have a message.
func ConditionLines(obj *unstructured.Unstructured) []string {
	if obj == nil {
		return nil
	}

	var lines []string
	for _, condition := range status.Conditions(obj) {
		good := condition.Status == "True"
		if condition.Type == string(appsv1.DeploymentReplicaFailure) {
			// This condition reports a problem when it is true.
			good = !good
		}
		if good || condition.Message == "" {
			continue
		}

		// The conditions of Argo CD have only a type and a message.
		line := "   Condition " + condition.Type
		if condition.Status != "" {
			line += " is " + condition.Status
		}
		if condition.Reason != "" {
			line += ": " + condition.Reason
		}
		lines = append(lines, line+": "+condition.Message)
	}
	return lines
}

// DescribePods returns lines about the pods of one object that are not as they should be, with the end
// of their logs. quoted reports whether the lines contain a log.
func DescribePods(ctx context.Context, s *session.Access, pods []*corev1.Pod) (lines []string, quoted bool) {
	if s.HidesLogs() {
		// The termination message of a container can be the end of its log, so it is hidden, too.
		hideMessage := func(string) string { return "message hidden" }
		noLog := func(*corev1.Pod, podLine) string { return "" }
		return describePods(pods, hideMessage, noLog)
	}

	return describePods(pods, s.Clean, func(pod *corev1.Pod, line podLine) string {
		return lastLog(ctx, line.Previous, func(previous bool) (string, error) {
			return s.ProviderCluster().PodLog(ctx, pod.Namespace, pod.Name, line.Container, previous, logLines)
		})
	})
}

// describePods does the work of [DescribePods]. clean masks the secrets in a text, and logOf returns the end of the log
// of a line's container.
func describePods(
	pods []*corev1.Pod, clean func(string) string, logOf func(*corev1.Pod, podLine) string,
) (lines []string, quoted bool) {
	troubled := 0
	logs := 0
	for _, pod := range heldUpFirst(pods) {
		about := podLines(pod, clean)
		if len(about) == 0 {
			continue
		}
		troubled++
		if troubled > podLimit {
			continue // The last line only counts these pods.
		}

		for _, line := range about {
			lines = append(lines, line.Text)
			if line.Container == "" || logs == logLimit {
				continue
			}
			if log := indented(logOf(pod, line), clean); len(log) > 0 {
				lines[len(lines)-1] += ", last log lines:"
				lines = append(lines, log...)
				logs++
			}
		}
	}
	if troubled > podLimit {
		lines = append(lines, fmt.Sprintf("   and %s more", phrase.Counted(troubled-podLimit, "pod", "pods")))
	}
	return lines, logs > 0
}

// podLines describes the state of a pod, the containers that hold it up, and why the pod is not scheduled.
func podLines(pod *corev1.Pod, clean func(string) string) []podLine {
	var lines []podLine
	if text := ownStateText(pod, clean); text != "" {
		lines = append(lines, podLine{Text: fmt.Sprintf("   Pod %s   %s", podOnNode(pod), text)})
	}

	for i, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		isInit := i < len(pod.Status.InitContainerStatuses)
		text := containerText(container, roleOf(pod, isInit), clean)
		if text == "" {
			continue
		}

		line := podLine{Text: fmt.Sprintf("   Pod %s   container %s: %s", podName(pod), container.Name, text)}
		// After a restart, the log of the run that has ended says why. A container that still waits for its first run
		// has no log.
		line.Previous = container.State.Terminated == nil && container.LastTerminationState.Terminated != nil
		if container.State.Waiting == nil || line.Previous {
			line.Container = container.Name
		}
		lines = append(lines, line)
	}

	if why, refused := unscheduled(pod); refused {
		lines = append(lines, podLine{Text: fmt.Sprintf("   Pod %s   not scheduled: %s", podName(pod), why)})
	}
	return lines
}

// podName returns the name of a pod. For a pod of a DaemonSet, it adds the node.
func podName(pod *corev1.Pod) string { return pod.Name + nodeRemark(pod) }

// unscheduled returns the message of the scheduler, if that has found no node for a pod.
func unscheduled(pod *corev1.Pod) (why string, refused bool) {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse {
			return condition.Message, true
		}
	}
	return "", false
}

// unscheduledPods returns the pods for which the scheduler has found no node.
func unscheduledPods(pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		_, refused := unscheduled(pod)
		return !refused
	})
}

// podLine is a line about a pod. Container is the container that it is about, if that has run.
// Previous means that the log of its previous run explains more than that of the current one.
type podLine struct {
	Text      string
	Container string
	Previous  bool
}

// role says what is expected of a container.
type role int

const (
	// server has to keep running.
	server role = iota
	// task has to end.
	task
	// preparation is an init container. It has to end, or to become ready if it is a sidecar.
	preparation
)

// roleOf returns what is expected of a container of a pod. A pod that is not always restarted, as that of a Job, is
// meant to end.
func roleOf(pod *corev1.Pod, isInit bool) role {
	switch {
	case isInit:
		return preparation
	case pod.Spec.RestartPolicy == corev1.RestartPolicyNever, pod.Spec.RestartPolicy == corev1.RestartPolicyOnFailure:
		return task
	}
	return server
}

// containerText describes the state of a container and how it has last ended; empty if there is no
// problem.
func containerText(container corev1.ContainerStatus, as role, clean func(string) string) string {
	waiting := container.State.Waiting
	ended := container.State.Terminated
	last := container.LastTerminationState.Terminated

	// A server that ends is a problem even with the exit code 0. For a container that waits, how it has last ended
	// says more than the message of CrashLoopBackOff.
	switch {
	case ended != nil && ended.ExitCode == 0 && as != server:
		return ""
	case ended != nil:
		return fmt.Sprintf("%s, exit code %d%s", ended.Reason, ended.ExitCode, remark(cleaned(ended.Message, clean)))
	case waiting != nil && last != nil:
		return fmt.Sprintf("%s, %s", waiting.Reason, lastEnd(container, clean))
	case waiting != nil && waiting.Message != "":
		return fmt.Sprintf("%s (%s)", waiting.Reason, withImage(container, strings.TrimSpace(waiting.Message)))
	case waiting != nil:
		return waiting.Reason
	case container.State.Running != nil:
		return runningText(container, as, clean)
	}
	return ""
}

// runningText describes a running container; empty if there is no problem. One that has ended before counts even if it
// is ready, because a container without a readiness probe is ready between its crashes. A task counts until it ends.
func runningText(container corev1.ContainerStatus, as role, clean func(string) string) string {
	text := "running"
	if !container.Ready {
		text += ", not ready"
	}
	switch {
	case container.LastTerminationState.Terminated != nil:
		return text + ", after " + lastEnd(container, clean)
	case !container.Ready:
		return text
	case as == task:
		return "still running"
	}
	return ""
}

// lastEnd says how the previous run of a container has ended.
func lastEnd(container corev1.ContainerStatus, clean func(string) string) string {
	last := container.LastTerminationState.Terminated
	var causes []string
	if last.Reason != "" && last.Reason != "Error" && last.Reason != "Completed" { // These two only repeat the exit code.
		causes = append(causes, last.Reason)
	}
	if last.Message != "" {
		causes = append(causes, clean(last.Message))
	}
	return fmt.Sprintf("exit code %d%s, %d restarts", last.ExitCode, remark(strings.Join(causes, ": ")), container.RestartCount)
}

// cleaned masks a message, unless there is none.
func cleaned(message string, clean func(string) string) string {
	if message == "" {
		return ""
	}
	return clean(message)
}

// remark returns a text in parentheses, to be appended to a line.
func remark(text string) string {
	text = strings.TrimSpace(text)
	if text == "" {
		return ""
	}
	return " (" + clip(text) + ")"
}

// withImage adds the name of the image to the message of a waiting container, if its reason is about the image, such
// as ErrImagePull, and the message lacks the name.
func withImage(container corev1.ContainerStatus, message string) string {
	if strings.Contains(container.State.Waiting.Reason, "Image") && !strings.Contains(message, container.Image) {
		return container.Image + ": " + message
	}
	return message
}

// indented returns the lines of a log as a message quotes them: without private keys and secrets, shortened, and
// indented.
func indented(log string, clean func(string) string) []string {
	var lines []string
	for line := range strings.Lines(redact.WithoutKeyLines(log)) {
		line = strings.TrimSpace(line)
		if line != "" {
			lines = append(lines, "       "+clip(clean(line)))
		}
	}
	return lines
}

// clip makes one line of valid UTF-8 from a text, and shortens it to lineLimit characters.
func clip(line string) string {
	line = strings.ToValidUTF8(strings.ReplaceAll(line, "\n", " "), "?")
	if utf8.RuneCountInString(line) <= lineLimit {
		return line
	}
	return string([]rune(line)[:lineLimit]) + " …"
}

// lineLimit is the maximum length of a line from a log or an event.
const lineLimit = 400
