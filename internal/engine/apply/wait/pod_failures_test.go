package wait

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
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
