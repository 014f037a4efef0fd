package engine_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// schemalessType returns a CRD with a status, and without a schema.
func schemalessType(kind, group string) string {
	return fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %[1]ss.%[2]s},
  spec: {group: %[2]s, scope: Namespaced, names: {kind: %[3]s, plural: %[1]ss}, versions: [{name: v1, served: true, storage: true,
  subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
		strings.ToLower(kind), group, kind)
}

func TestAnnotationsThatReachPodsStayTheSame(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const id = "OpenTelemetryCollector.opentelemetry.io/x"
	collector := func(spec string) string {
		return "{apiVersion: opentelemetry.io/v1, kind: OpenTelemetryCollector, metadata: {name: x}, spec: " + spec + "}\n---\n"
	}
	r.create(schemalessType("OpenTelemetryCollector", "opentelemetry.io"))
	r.parse(collector("{}")) // waits until the type is served
	s := r.story("c", collector("{a: 1}"))
	s.mustApply()
	annotations := r.mustLive(id).GetAnnotations()
	r.compare(s.record().Inventory[0].Digest, annotations["terraform-provider-component/digest"])
	update := func(spec, more string) {
		t.Helper()
		s.write(collector(spec) + more)
		s.mustApply()
		r.compare(spec, canonical(r.field(id, "spec")))
		r.compare(annotations, r.mustLive(id).GetAnnotations())
	}
	update(`{"a":2}`, "")
	r.wire.clear()
	update(`{"a":2}`, loginMap)
	r.compare(0, len(r.wire.all(func(q request) bool { return strings.HasSuffix(q.path, "collectors/x") })))
	update(`{"a":1}`, "")

	// Neither the annotation nor the record knows of the field that a killed run has added.
	prior := s.prior
	s.write(collector(`{"a":1,"b":1}`))
	r.wire.refuseAfter(writesTo("opentelemetrycollectors/x"))
	if s.dies() == nil {
		t.Fatal("the update was not killed")
	}
	s.prior, s.unannounced = prior, slices.Collect(maps.Keys(prior.Objects))
	update(`{"a":1}`, "")
}

func TestARollbackLeavesTheOperatorTimeForItsStatus(t *testing.T) {
	t.Parallel()
	const good = "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: x}, spec: {key: good}}"
	for name, shared := range map[string]bool{"one write restores it": false, "another manager gets its field back": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(schemalessType("Widget", "GROUP"))
			r.parse(good) // waits until the type is served
			s := r.story("c", good)
			s.component.OnNotReady = component.NotReadyRollsBack
			s.component.FailedWhen = map[string]string{"ConfigMap/*/bad": "true"}
			s.mustApply()
			if shared {
				r.apply("other", good)
			}
			before := s.contents()
			s.write(strings.Replace(good, "good", "bad", 1) +
				"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: bad, annotations: {terraform-provider-component/apply-order: '1'}}}")
			r.wire.clear()
			r.wire.onceBefore(writesTo("configmaps/bad"), func() {
				r.reportAsOperator("x", `{"observedGeneration": 2}`)
				// The operator answers as soon as the provider waits for it.
				r.wire.onceBefore(func(q request) bool {
					return strings.Contains(q.query, "watch=true") && strings.HasSuffix(q.path, "widgets")
				}, func() {
					r.compare(2, len(r.wire.all(writesTo("widgets/x"))))
					r.reportAsOperator("x", `{"observedGeneration": 3}`)
				})
			})
			_, err := s.apply()
			r.wantError(err, "was rolled back")
			r.compare(before, s.contents())
			r.compare(int64(3), r.field("Widget.GROUP/x", "status.observedGeneration"))
		})
	}
}
