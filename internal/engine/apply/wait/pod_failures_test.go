package wait

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhenAPodIsHopeless(t *testing.T) {
	for name, c := range map[string]struct {
		// states are those of the container, one a minute.
		states string
		limit  time.Duration
		want   string
	}{
		"an invalid name needs no limit":     {"InvalidImageName", 0, "has an invalid image name"},
		"other troubles do":                  {"ErrImagePull ImagePullBackOff ImagePullBackOff", 0, ""},
		"an image stays away":                {"ErrImagePull ImagePullBackOff ErrImagePull", 2 * time.Minute, "has been unable to pull its image for 2m"},
		"a slow pull":                        {"ContainerCreating ContainerCreating ContainerCreating", time.Minute, ""},
		"crashes with runs in between":       {"CrashLoopBackOff running exited", 2 * time.Minute, "has kept crashing for 2m"},
		"two crashes, and then a slow start": {"CrashLoopBackOff CrashLoopBackOff running running ready", 2 * time.Minute, ""},
		"it has worked in between":           {"CrashLoopBackOff ready CrashLoopBackOff", 2 * time.Minute, ""},
		"a late image, and then a crash":     {"ErrImagePull ErrImagePull CrashLoopBackOff", 2 * time.Minute, ""},
	} {
		var failures podFailures
		got, now := "", time.Now()
		for state := range strings.FieldsSeq(c.states) {
			container := corev1.ContainerStatus{Name: "main", Ready: state == "ready", RestartCount: 1}
			switch state {
			case "running", "ready":
				container.State.Running = &corev1.ContainerStateRunning{}
			case "exited":
				container.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1}
			default:
				container.State.Waiting = &corev1.ContainerStateWaiting{Reason: state}
			}
			pod := &corev1.Pod{Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{container}}}
			got, now = got+failures.whyHopeless([]*corev1.Pod{pod}, now, c.limit), now.Add(time.Minute)
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichExitsAreCrashes(t *testing.T) {
	for name, c := range map[string]struct {
		exitCode, restarts int32
		want               trouble
	}{
		"a repeated failure":                {1, 1, crashing},
		"not the first one":                 {1, 0, ""},
		"no success after an earlier crash": {0, 1, ""},
	} {
		container := corev1.ContainerStatus{RestartCount: c.restarts}
		container.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: c.exitCode}
		if got := troubleOf(container); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhichPodsCanEndAWait(t *testing.T) {
	for name, c := range map[string]struct {
		vary func(*corev1.Pod)
		want bool
	}{
		"one that lacks its image":   {func(*corev1.Pod) {}, true},
		"none that is terminating":   {func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.Now()) }, false},
		"none that was evicted":      {func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed }, false},
		"none that has succeeded":    {func(p *corev1.Pod) { p.Status.Phase = corev1.PodSucceeded }, false},
		"none that is only starting": {func(p *corev1.Pod) { p.Status.ContainerStatuses[1].State.Waiting = nil }, false},
	} {
		pulling := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app"}, {Name: "proxy", State: pulling}}}}
		c.vary(pod)

		var failures podFailures
		now := time.Now()
		failures.whyHopeless([]*corev1.Pod{pod}, now, time.Minute)
		why := failures.whyHopeless([]*corev1.Pod{pod}, now.Add(time.Minute), time.Minute)
		if isTroubled(pod) != c.want || (why != "") != c.want || strings.Contains(why, "container app") {
			t.Errorf("%s: got %t and %q", name, isTroubled(pod), why)
		}
	}
}

func TestWhenAnErrorAdvisesPodFailureTimeout(t *testing.T) {
	crashes := testchange.Live("status: {containerStatuses: [{state: {waiting: {reason: CrashLoopBackOff}}}]}")
	for name, c := range map[string]struct {
		limit time.Duration
		state status.State
		want  bool
	}{
		"a crashing pod has used up ready_timeout": {0, status.InProgress, true},
		"the user has set it already":              {time.Minute, status.InProgress, false},
		"a failure has ended the wait early":       {0, status.Failed, false},
	} {
		w := offlineWaiter()
		w.PodFailureTimeout = c.limit
		target := targetOf(testchange.Of(decide.Create, "Pod/shop/web", crashes))
		target.Result.State = c.state
		if got := w.PodFailureTimeoutAdvice(t.Context(), []*Target{target}); (got != nil) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
