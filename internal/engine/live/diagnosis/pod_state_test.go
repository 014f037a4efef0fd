package diagnosis

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestAnUnreadyPodGetsALineWithItsNode(t *testing.T) {
	const restarted = "containerStatuses: [{name: a, ready: true, state: {running: {}}, lastState: {terminated: {exitCode: 1}}}]"
	for state, want := range map[string]string{
		"phase: Running, " + restarted: "not ready, although its node last reported ready containers",
		"phase: Pending":               "Pending, its node has not started it",
		"phase: Failed, reason: Evicted, message: hunter2 is full":                                      "Evicted (*** is full)",
		"phase: Running, conditions: [{type: Ready, reason: ReadinessGatesNotReady, message: hunter2}]": "not ready: ReadinessGatesNotReady (***)",
	} {
		pod := parsed[*corev1.Pod](t, "{metadata: {name: p}, spec: {nodeName: a}, status: {"+state+"}}")
		if got := podLines(pod, strings.NewReplacer("hunter2", "***").Replace); len(got) == 0 || got[0].Text != "   Pod p (node a)   "+want {
			t.Errorf("%s: got %v", state, got)
		}
	}
}

func TestTerminatingPodsDoNotHideAFailingOne(t *testing.T) {
	lost := parsed[*corev1.Pod](t, "{metadata: {name: lost, deletionTimestamp: '2025-01-01T00:00:00Z'}, spec: {nodeName: a}}")
	failing := parsed[*corev1.Pod](t, "{metadata: {name: new}, status: {containerStatuses: [{name: c, state: {running: {}}}]}}")
	pods := append(slices.Repeat([]*corev1.Pod{lost}, podLimit), failing)
	got, _ := describePods(pods, strings.Clone, func(*corev1.Pod, podLine) string { return "" })
	if !slices.Equal(got[:2], []string{"   Pod new   container c: running, not ready", "   Pod lost (node a)   terminating"}) {
		t.Errorf("got %q", got)
	}
}
