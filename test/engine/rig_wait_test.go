package engine_test

import (
	"fmt"
	"strings"
)

// gated returns manifests with a last wave that waits until somebody has confirmed a turn.
func gated(manifests string, turn int) string {
	return fmt.Sprintf(`%s
---
{apiVersion: v1, kind: ConfigMap, data: {turn: "%d"}, metadata: {name: gate, annotations: {
  terraform-provider-component/apply-order: "9",
  terraform-provider-component/failed-when: "object.data.?answer.orValue('') == 'failed'",
  terraform-provider-component/ready-when: "object.data.?answer.orValue('') == object.data.turn"}}}`, manifests, turn)
}

// duringWait does something while the next apply waits for the gate of [gated], and then answers there.
func (r *rig) duringWait(answer string, do func()) {
	r.wire.onceBefore(func(q request) bool {
		return strings.HasSuffix(q.path, "/configmaps") && strings.Contains(q.query, "watch=true")
	}, func() {
		do()
		r.editAs("gatekeeper", "ConfigMap/gate", fmt.Sprintf(`{"data": {"answer": %q}}`, answer))
	})
}
