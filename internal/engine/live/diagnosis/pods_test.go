package diagnosis

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestWhatIsSaidOfContainers(t *testing.T) {
	t.Parallel()
	waiting := func(reason, message string) corev1.ContainerState {
		return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
	}
	ended := func(code int32) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Reason: "Error"}}
	}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	for name, test := range map[string]struct {
		status corev1.ContainerStatus
		want   string
	}{
		"an image that is not found":             {corev1.ContainerStatus{Image: "app:1", State: waiting("ImagePullBackOff", "not found")}, "ImagePullBackOff (app:1: not found)"},
		"an image that the message names itself": {corev1.ContainerStatus{Image: "app:1", State: waiting("ErrImagePull", "app:1 not found")}, "ErrImagePull (app:1 not found)"},
		"a configuration that is wrong":          {corev1.ContainerStatus{State: waiting("CreateContainerConfigError", "secret \"x\" not found")}, "CreateContainerConfigError (secret \"x\" not found)"},
		"one that waits":                         {corev1.ContainerStatus{State: waiting("ContainerCreating", "")}, "ContainerCreating"},
		"one that crashes":                       {corev1.ContainerStatus{State: waiting("CrashLoopBackOff", "back-off"), LastTerminationState: ended(137), RestartCount: 4}, "CrashLoopBackOff, exit code 137, 4 restarts"},
		"one that has crashed and runs again":    {corev1.ContainerStatus{State: running, LastTerminationState: ended(1), RestartCount: 1}, "running, not ready, after exit code 1, 1 restarts"},
		"one that has failed":                    {corev1.ContainerStatus{State: ended(2)}, "Error, exit code 2"},
		"one that is done":                       {corev1.ContainerStatus{State: ended(0)}, ""},
		"one that is not ready":                  {corev1.ContainerStatus{State: running}, "running, not ready"},
		"one that is ready":                      {corev1.ContainerStatus{State: running, Ready: true}, ""},
	} {
		if got := containerText(test.status, preparation, strings.Clone); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func parsed[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestPodLines(t *testing.T) {
	for name, test := range map[string]struct {
		status string
		want   []podLine
	}{
		"the pod is ready": {"containerStatuses: [{name: a, ready: true, state: {running: {}}}]", nil},
		"no node fits":     {"conditions: [{type: PodScheduled, status: 'False', message: no memory}]", []podLine{{Text: "   Pod p   not scheduled: no memory"}}},
		"an init container has failed": {
			"initContainerStatuses: [{name: a, state: {terminated: {reason: Error, exitCode: 2}}}]",
			[]podLine{{Text: "   Pod p   container a: Error, exit code 2", Container: "a"}},
		},
		"a server has ended without an error": {
			"containerStatuses: [{name: a, state: {terminated: {reason: Completed, exitCode: 0}}}]",
			[]podLine{{Text: "   Pod p   container a: Completed, exit code 0", Container: "a"}},
		},
		"a container is ready between its crashes": {
			"containerStatuses: [{name: a, ready: true, restartCount: 2, state: {running: {}}, lastState: {terminated: {reason: OOMKilled, exitCode: 137}}}]",
			[]podLine{{Text: "   Pod p   container a: running, after exit code 137 (OOMKilled), 2 restarts", Container: "a", Previous: true}},
		},
		"a container that has not run has no log": {
			"containerStatuses: [{name: a, state: {waiting: {reason: PodInitializing}}}]", []podLine{{Text: "   Pod p   container a: PodInitializing"}},
		},
		"the log of a crash is the previous one": {
			"containerStatuses: [{name: a, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]",
			[]podLine{{Text: "   Pod p   container a: CrashLoopBackOff, exit code 1, 3 restarts", Container: "a", Previous: true}},
		},
	} {
		if diff := cmp.Diff(test.want, podLines(parsed[*corev1.Pod](t, "{metadata: {name: p}, status: {"+test.status+"}}"), strings.Clone)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestARunningJobIsDescribedWithItsLog(t *testing.T) {
	pod := parsed[*corev1.Pod](t, "{metadata: {name: p}, spec: {restartPolicy: Never}, status: {containerStatuses: [{name: a, ready: true, state: {running: {}}}]}}")
	got, quoted := describePods([]*corev1.Pod{pod}, strings.Clone, func(*corev1.Pod, podLine) string { return "locked\n" })
	if diff := cmp.Diff([]string{"   Pod p   container a: still running, last log lines:", "       locked"}, got); diff != "" || !quoted {
		t.Errorf("quoted is %v: %s", quoted, diff)
	}
}

// A secret that is cut in two could no longer be recognized.
func TestTerminationMessagesAreMaskedBeforeTheyAreCut(t *testing.T) {
	ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: strings.Repeat("-", lineLimit-4) + "hunter2"}}
	for _, container := range []corev1.ContainerStatus{
		{State: ended}, {State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}, LastTerminationState: ended},
	} {
		if got := containerText(container, server, strings.NewReplacer("hunter2", "***").Replace); !strings.Contains(got, "-***)") {
			t.Errorf("got %q", got)
		}
	}
}

func TestConditionLines(t *testing.T) {
	for condition, want := range map[string]string{
		"type: Ready, status: 'True', message: fine":                      "",
		"type: Ready, status: 'False'":                                    "",
		"type: Ready, status: 'False', reason: R, message: late":          "   Condition Ready is False: R: late",
		"type: Ready, status: 'False', message: late":                     "   Condition Ready is False: late",
		"type: ComparisonError, message: no such path":                    "   Condition ComparisonError: no such path",
		"type: ReplicaFailure, status: 'True', reason: R, message: quota": "   Condition ReplicaFailure is True: R: quota",
	} {
		obj := parsed[*unstructured.Unstructured](t, "{kind: A, status: {conditions: [{"+condition+"}]}}")
		if got := strings.Join(ConditionLines(obj), "\n"); got != want {
			t.Errorf("%s: got %q, want %q", condition, got, want)
		}
	}
}
