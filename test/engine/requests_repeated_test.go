package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// readOf holds for the requests that read a path with a suffix.
func readOf(suffix string) func(request) bool {
	return func(q request) bool { return q.method == http.MethodGet && strings.HasSuffix(q.path, suffix) }
}

func TestInstancesInANewNamespaceAreTriedOnceTheirKindIsServed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	definition, _, _ := strings.Cut(crdAndInstance, "---")
	r.leaves(r.parse(definition)[0])
	const invalid = "---\n{apiVersion: GROUP/v1, kind: Widget, metadata: {name: a, namespace: NAMESPACE-new, labels: {a: 'b c'}}}"
	s := r.story("c", definition+invalid)
	s.mustPlan()
	r.compare([]string(nil), r.wire.all(func(q request) bool { return strings.Contains(q.path, "/widgets/") }))

	s.write(definition)
	s.mustApply()
	s.write(definition + invalid)
	s.wantRefused("a valid label must be")
}

func TestADeletionListsItsObjectsBeforeAndAfter(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", settingsNamed("edited")+"\n---\n"+settingsNamed("taken"))
	s.mustApply()
	deletion := engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience, Approved: s.planDelete()}
	r.wire.clear()
	// The record announces the stage after the first list.
	r.wire.onceBefore(writesTo("secrets/component.c"), func() {
		r.edit("ConfigMap/edited", `{"data": {"a": "b"}}`)
		r.remove("ConfigMap/taken")
		r.create(settingsNamed("taken"))
	})
	if _, err := s.runDeletion(t.Context(), deletion); err != nil {
		t.Fatal(err)
	}
	r.compare(2, len(r.wire.all(readOf("/configmaps"))))
	r.compare(true, r.live("ConfigMap/edited") == nil)
	r.mustLive("ConfigMap/taken")
}

func TestACRDThatStaysIsNeitherDownloadedNorDiscoveredAgain(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	definition, _, _ := strings.Cut(crdAndInstance, "---")
	r.leaves(r.parse(definition)[0])
	kept := strings.Replace(definition, "widgets.GROUP", "widgets.GROUP, annotations: {terraform-provider-component/delete-policy: orphan}", 1)
	s := r.story("c", kept+`---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: operator}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}`)
	s.mustApply()
	r.create("{apiVersion: GROUP/v1, kind: Widget, metadata: {name: theirs}}")
	r.wire.clear()
	if _, warnings := s.passed(s.engine.PlanDelete(t.Context(), s.identity(), *s.prior)); !strings.Contains(text(warnings), "theirs") {
		t.Errorf("the plan does not name the instance that loses its operator:\n%s", text(warnings))
	}
	r.compare([]string(nil), r.wire.all(readOf(r.place("/widgets.GROUP"))))
	s.mustDestroy()
	r.story("next", settings).mustPlan()
	r.compare([]string(nil), r.wire.all(readOf("/apis")))
}
