package diagnosis

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestPodCause(t *testing.T) {
	for want, status := range map[string]string{
		"": `containerStatuses: [{name: c, ready: true, state: {running: {}}}]`,
		"pod p: ImagePullBackOff (web:2)": `containerStatuses: [{name: a, state: {running: {}}},
			{name: c, image: "web:2", state: {waiting: {reason: ImagePullBackOff, message: long}}}]`,
		"pod p: container c ended with exit code 137 (OOMKilled)": `containerStatuses: [{name: c, state: {waiting: {reason: CrashLoopBackOff}},
			lastState: {terminated: {exitCode: 137, reason: OOMKilled, message: its log}}}]`,
		"pod p: CreateContainerConfigError (no secret)": `containerStatuses: [{name: c,
			state: {waiting: {reason: CreateContainerConfigError, message: no secret}}}]`,
		"pod p: container init is running, but not ready": `initContainerStatuses: [{name: init, state: {running: {}}}],
			containerStatuses: [{name: c, state: {waiting: {reason: PodInitializing}}}]`,
		"pod p: not scheduled (no nodes)": `conditions: [{type: PodScheduled, status: "False", message: no nodes}]`,
	} {
		var pod corev1.Pod
		if err := yaml.Unmarshal([]byte("{metadata: {name: p}, status: {"+status+"}}"), &pod); err != nil {
			t.Fatal(err)
		}
		if got := PodCause([]*corev1.Pod{{}, &pod}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
