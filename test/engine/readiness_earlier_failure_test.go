package engine_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
)

func TestTheApplyAfterAProgressDeadlineGetsItsTime(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", annotatedMap("settings", "", "first"))
	s.mustApply()
	web := strings.Replace(troubledWorkload("Deployment", "cluster.test/fail: image-pull"), "spec: {", "spec: {progressDeadlineSeconds: 1, ", 1)
	applyWith := func(setting string) error {
		s.write(web + "\n---\n" + annotatedMap("settings", "", setting))
		_, err := s.applySoon()
		return err
	}
	r.wantError(applyWith("wrong"), "Failed: Progress deadline exceeded")
	// So short a deadline can pass before the pod exists, whose creation then counts as progress.
	r.eventually("the deadline has passed with the pod", func() bool {
		return r.field("Deployment.apps/web", "status.updatedReplicas") == int64(1) && diagnosis.HasFailed(r.live("Deployment.apps/web"))
	})

	s.component.ReadyTimeout = 2 * time.Second
	r.wantError(applyWith("still-wrong"), "is not ready after", "has not recovered", "ProgressDeadlineExceeded")

	s.component.ReadyTimeout, s.component.PodFailureTimeout = time.Hour, time.Millisecond
	r.wantError(applyWith("wrong-again"), "has been unable to pull its image")

	s.component.PodFailureTimeout, s.component.OnNotReady = 0, component.NotReadyRollsBack
	pods, err := r.client(r.named("Pod/any")).List(t.Context(), metav1.ListOptions{})
	r.must(err)
	r.wire.onceBefore(func(q request) bool {
		return strings.HasSuffix(q.path, "/deployments") && strings.Contains(q.query, "watch=true")
	}, func() {
		r.edit("Pod/"+pods.Items[0].GetName(), `{"metadata": {"annotations": {"cluster.test/fail": null}}}`)
	})
	r.must(applyWith("good"))
	r.wantFields(map[string]any{"ConfigMap/settings data.k": "good", "Deployment.apps/web status.availableReplicas": int64(1)})
}
