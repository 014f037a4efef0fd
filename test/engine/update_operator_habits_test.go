package engine_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestAnnotationsThatReachPodsStayTheSame(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const id = "OpenTelemetryCollector.opentelemetry.io/x"
	collector := func(spec string) string {
		return "{apiVersion: opentelemetry.io/v1, kind: OpenTelemetryCollector, metadata: {name: x}, spec: " + spec + "}\n---\n"
	}
	r.create(schemalessType("OpenTelemetryCollector", "opentelemetry.io"))
	r.parse(collector("{}")) // waits until the type is served
	s := r.story("c", collector("{a: 1}")).withinReapplyInterval()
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
