package diagnosis

import (
	"cmp"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// culpritAmong returns the object that most likely keeps a component from being ready, with a reason in one word. That
// is the first object that has failed. After a timeout, it is the first one with the most telling reason, because a
// frontend that waits for its crashing database is not the cause.
func culpritAmong(unready []Unready, byNamespace map[string]*Descendants) fault.Culprit {
	if at := slices.IndexFunc(unready, func(u Unready) bool { return u.Failed }); at >= 0 {
		unready = unready[at : at+1]
	}

	var culprit fault.Culprit
	best := 0
	for _, u := range unready {
		// No pods were read for a cluster-scoped object, or for one beyond the limit of the explanation.
		reasons := reasonsOf(u, cmp.Or(byNamespace[u.ID.Namespace], &Descendants{}))
		// The index of the first usable reason is its rank. The last reason always matches.
		rank := slices.IndexFunc(reasons, oneWord.MatchString)
		if culprit.Reason == "" || rank < best {
			culprit = fault.Culprit{ID: u.ID, Reason: reasons[rank]}
			best = rank
		}
	}
	return culprit
}

// oneWord matches a reason as Kubernetes spells it. Some operators put a sentence or a value into that field.
var oneWord = regexp.MustCompile(`^[A-Z][A-Za-z]{2,63}$`)

// reasonsOf returns a reason from each place where Kubernetes may give one, the most telling first. A place without a
// reason has an empty entry, so that the indexes of two objects can be compared. The last is never empty.
func reasonsOf(u Unready, f *Descendants) []string {
	var troubleOfPods, warningOfPods, stateOfPods string
	for _, pod := range unreadyPods(f.PodsOf(u.UID)) {
		troubleOfPods = cmp.Or(troubleOfPods, podTrouble(pod))
		warningOfPods = cmp.Or(warningOfPods, f.lastWarning(pod.UID))
		stateOfPods = cmp.Or(stateOfPods, podState(pod))
	}

	// A phase such as Pending says more than "NotReady". For a failed object, "Failed" is used whatever its phase.
	var phase string
	fallback := "NotReady"
	if u.Live == nil {
		fallback = "NotFound"
	} else if u.Failed {
		fallback = "Failed"
	} else {
		phase, _, _ = unstructured.NestedString(u.Live.Object, "status", "phase")
	}

	return []string{
		troubleOfPods,
		conditionReason(u.Live, "True", "Failed", "Stalled", "ReplicaFailure", "Degraded"),
		warningOfPods,
		stateOfPods,
		conditionReason(u.Live, "False", "Ready", "Synced", "Available", "Established", "Accepted", "Programmed"),
		f.lastWarning(u.UID),
		phase,
		fallback,
	}
}

// unreadyPods returns the pods that should be ready, and are not. The newest comes first, because older ones may have
// the problem that the update was to correct.
func unreadyPods(pods []*corev1.Pod) []*corev1.Pod {
	pods = slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded || status.IsPodReady(pod)
	})
	slices.SortStableFunc(pods, func(a, b *corev1.Pod) int {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	})
	return pods
}

// podTrouble returns why a pod does not run; empty if it is only starting, or if it has ended with an exit code.
func podTrouble(pod *corev1.Pod) string {
	if _, refused := unscheduled(pod); refused {
		return corev1.PodReasonUnschedulable
	}
	if hasEnded(pod) && pod.Status.Reason != "" {
		return pod.Status.Reason // The containers of an evicted pod look as if they had crashed.
	}

	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		waiting := cmp.Or(container.State.Waiting, &corev1.ContainerStateWaiting{}).Reason
		ended := cmp.Or(
			container.State.Terminated,
			container.LastTerminationState.Terminated,
			&corev1.ContainerStateTerminated{},
		)
		// The order matters: a ready container has recovered from whatever has happened before, and OOMKilled
		// says more than the CrashLoopBackOff that follows it.
		switch {
		case container.Ready:
		case ended.Reason == "OOMKilled":
			return ended.Reason
		case waiting != "" && waiting != "ContainerCreating" && waiting != "PodInitializing":
			// Every container waits for these two reasons at first. Any other is a problem, such as ImagePullBackOff.
			return waiting
		case ended.ExitCode != 0 && container.RestartCount > 0:
			return "CrashLoopBackOff" // Kubernetes says so only between two attempts.
		}
	}
	return pod.Status.Reason
}

// podState returns the reason of the first container that has failed or has not started, such as "Error".
func podState(pod *corev1.Pod) string {
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if ended := container.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return ended.Reason
		}
		if waiting := container.State.Waiting; waiting != nil {
			return waiting.Reason
		}
	}
	return ""
}

// conditionReason returns the reason of the first condition that has the given status, such as "False", and one of the
// given types. It is empty if there is none, or if live is nil.
func conditionReason(live *unstructured.Unstructured, wantedStatus string, conditionTypes ...string) string {
	if live == nil {
		return ""
	}
	for _, condition := range status.Conditions(live) {
		if condition.Status == wantedStatus && slices.Contains(conditionTypes, condition.Type) {
			return condition.Reason
		}
	}
	return ""
}

// lastWarning returns the reason of the latest warning event about an object. The events are sorted, the latest first.
// uid is empty for an object that does not exist, which must not match the events that have no UID.
func (f *Descendants) lastWarning(uid types.UID) string {
	for _, event := range f.warnings {
		if uid != "" && event.InvolvedObject.UID == uid {
			return event.Reason
		}
	}
	return ""
}
