package engine_test

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestTheErrorAboutATerminatingTaskNamesItsNode(t *testing.T) {
	t.Parallel()
	const (
		pod = `metadata: {name: task, labels: {app: task}, annotations: {cluster.test/fail: not-ready, cluster.test/gone-after: 1h}},
  spec: {nodeName: node-1, restartPolicy: Never, terminationGracePeriodSeconds: 3600, containers: [{name: c, image: task}]}`
		later = `
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {terraform-provider-component/delete-order: "1"}}}`
	)
	for kind, manifest := range map[string]string{
		"Pod": "{apiVersion: v1, kind: Pod, " + pod + "}",
		"Job": "{apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {template: {" + pod + "}}}",
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", manifest+later)
			s.component.Wait = component.WaitApplied
			_, err := s.apply()
			s.must(err)
			s.eventually("the pod exists", func() bool { return len(s.pods("task")) == 1 })
			s.component.ReadyTimeout = time.Second
			s.wantError(s.destroyUntil("(node node-1)"), "still terminating", "task")
		})
	}
}
