package engine_test

import "testing"

func TestTheHintAlwaysReadySkipsTheWait(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", `{apiVersion: v1, kind: Pod, spec: {containers: [{name: c, image: app}]}, metadata: {name: p,
  annotations: {cluster.test/fail: image-pull, component-operator.cs.sap.com/status-hint: always-ready}}}`)
	s.mustApply()
	s.compare("Pending", s.field("Pod/p", "status.phase"))
}
