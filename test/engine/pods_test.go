package engine_test

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

func TestStoppingWaitsUntilThePodsAreGone(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", strings.Replace(workload("Deployment", "web", ""), "template: {metadata: {",
		"template: {metadata: {finalizers: [example.com/hold], ", 1))
	s.mustApply()
	pods, err := r.others.List(t.Context(), cluster.PodType, r.namespace, "")
	r.must(err)
	pod := "Pod/" + pods[0].GetName()
	s.component.Stopped, s.component.ReadyTimeout = true, time.Second
	r.eventually("only the pod holds the stop up", func() bool {
		_, err := s.apply()
		r.wantError(err, "is not ready after")
		return strings.Contains(full(err), "1 pod is still terminating: "+pods[0].GetName())
	})

	s.component.ReadyTimeout = patience
	r.wire.onceBefore(func(q request) bool {
		return strings.HasSuffix(q.path, "/pods") && strings.Contains(q.query, "watch=true")
	}, func() {
		r.edit(pod, `{"metadata": {"finalizers": null}}`)
	})
	s.switchTo(component.StatusStopped)
	if r.live(pod) != nil {
		t.Error("the pod still exists")
	}
}

func TestTheLogOfAJobOutlivesItsPod(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {activeDeadlineSeconds: 3600, template: {
metadata: {annotations: {cluster.test/fail: not-ready, cluster.test/log: the table is locked}}, spec: {restartPolicy: Never,
  containers: [{name: c, image: app}]}}}}`)
	// The second request for the log shows that the first one is answered.
	var asked atomic.Int32
	r.wire.onceBefore(func(q request) bool { return strings.HasSuffix(q.path, "/log") && asked.Add(1) == 2 }, func() {
		r.edit("Job.batch/j", `{"spec": {"activeDeadlineSeconds": 1}}`)
	})
	_, err := s.apply()
	r.wantError(err, "Job.batch/NAMESPACE/j   Failed", "last log lines:\n       the table is locked")
}
