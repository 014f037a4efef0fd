package wait

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// trouble is what keeps a container from running.
type trouble string

const (
	invalidImage trouble = "has an invalid image name"
	noImage      trouble = "has been unable to pull its image"
	crashing     trouble = "has kept crashing"
)

// troubleOf returns what is wrong with a container now; empty if nothing is.
func troubleOf(container corev1.ContainerStatus) trouble {
	if ended := container.State.Terminated; ended != nil && ended.ExitCode != 0 && container.RestartCount > 0 {
		// It has just exited again, and is not in CrashLoopBackOff yet.
		return crashing
	}

	switch cmp.Or(container.State.Waiting, &corev1.ContainerStateWaiting{}).Reason {
	case "InvalidImageName":
		return invalidImage
	case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull":
		return noImage
	case "CrashLoopBackOff":
		return crashing
	}
	return ""
}

func containersOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

// isTroubled reports whether a pod that is meant to run has a container that does not.
func isTroubled(pod *corev1.Pod) bool {
	hasEnded := pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
	hasTrouble := func(c corev1.ContainerStatus) bool { return troubleOf(c) != "" }
	return pod.DeletionTimestamp == nil && !hasEnded && slices.ContainsFunc(containersOf(pod), hasTrouble)
}

// troubleKey identifies a trouble of one container.
type troubleKey struct {
	pod       types.UID
	container string
	trouble   trouble
}

// podFailures is what a wait knows about the failing pods of a workload.
//
// The status of a workload does not say why its pods are not ready. So a wait reads the pods, to end a
// hopeless rollout before its deadline. A pod without a node has no containers yet, and never counts.
type podFailures struct {
	// began is when the wait first asked, and next is when it reads the pods again.
	began, next time.Time
	// since is when each trouble was first seen. The clock of the node does not count.
	since map[troubleKey]time.Time
}

// whyHopeless notes the troubles of the pods, and says why the rollout is hopeless; empty if it is not. limit is
// pod_failure_timeout. A container that runs at the moment never ends the wait.
func (f *podFailures) whyHopeless(pods []*corev1.Pod, now time.Time, limit time.Duration) string {
	if f.since == nil {
		f.since = map[troubleKey]time.Time{}
	}

	for _, pod := range pods {
		for _, container := range containersOf(pod) {
			if container.Ready {
				// A crashing container runs briefly after each restart, so only readiness restarts the clock.
				delete(f.since, troubleKey{pod.UID, container.Name, crashing})
			}

			key := troubleKey{pod.UID, container.Name, troubleOf(container)}
			// The containers of a pod that is terminating or has ended do not count.
			if key.trouble == "" || !isTroubled(pod) {
				continue
			}
			if f.since[key].IsZero() {
				f.since[key] = now
			}

			description := fmt.Sprintf("container %s of pod %s %s", container.Name, pod.Name, key.trouble)
			switch {
			case key.trouble == invalidImage:
				// No retry can repair that, so it needs no timeout.
				return description
			case limit > 0 && now.Sub(f.since[key]) >= limit:
				return fmt.Sprintf("%s for %s (pod_failure_timeout)", description, phrase.ShortDuration(limit))
			}
		}
	}
	return ""
}

// longestPause limits the time between two reads of the pods, if only an invalid image name can end the wait.
const longestPause = 30 * time.Second

// failHopeless marks a target as failed if a pod of its new revision has failed for too long.
func (w *Waiter) failHopeless(ctx context.Context, t *Target) {
	f := &t.failures
	now := time.Now()
	if f.began.IsZero() {
		// The first read is delayed, so that a short wait needs none.
		f.began = now
		f.next = now.Add(readPodsEvery / 2)
	}
	if now.Before(f.next) {
		return
	}

	f.next = now.Add(readPodsEvery)
	if w.PodFailureTimeout == 0 {
		// Only an invalid image name can end the wait, so the reads become rarer.
		f.next = f.next.Add(min(now.Sub(f.began), longestPause))
	}

	ctx, cancel := context.WithDeadline(ctx, t.Deadline)
	defer cancel()
	pods := w.readPods(ctx, t)
	why := f.whyHopeless(pods, now, w.PodFailureTimeout)
	if why != "" {
		t.Result = status.Result{State: status.Failed, Message: why}
	}
}

// PodFailureTimeoutAdvice returns advice if pod_failure_timeout would have ended a wait that has run out of time.
func (w *Waiter) PodFailureTimeoutAdvice(ctx context.Context, unready []*Target) []string {
	// The user has set it already, or a failure has ended the wait early.
	if w.PodFailureTimeout > 0 || slices.ContainsFunc(unready, (*Target).HasFailed) {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, diagnosis.ExplainTime)
	defer cancel()
	// Only as many objects are looked at as the error explains.
	for _, t := range unready[:min(len(unready), fault.ExplainLimit)] {
		if slices.ContainsFunc(newPods(ctx, w.Access, t), isTroubled) {
			return []string{"", " To fail sooner when a pod cannot pull its image or keeps crashing, set pod_failure_timeout."}
		}
	}
	return nil
}
