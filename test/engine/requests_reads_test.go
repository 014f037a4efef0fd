package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// On a slow connection, requests that wait for each other take most of the time. So a plan uses what
// its refresh has read, and an apply does not read objects again that were ready at once.
func TestNothingIsReadTwice(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	saying := func(text string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {text: " + text + "}}"
	}
	s := r.story("c", saying("one"))
	s.mustApply()
	s.write(saying("two"))
	s.refresh()

	r.wire.clear()
	planned, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{})
	r.must(err)
	read := func(q request) bool { return q.method == http.MethodGet && strings.Contains(q.path, r.namespace) }
	if diff := cmp.Diff([]string(nil), r.wire.all(read)); diff != "" {
		t.Errorf("the plan has read again what the refresh had read: %s", diff)
	}

	r.wire.clear()
	_, err = s.execute(t.Context(), planned.Preview.Planned.Objects)
	r.must(err)
	written := false
	again := r.wire.all(func(q request) bool {
		written = written || q.method == http.MethodPatch
		return written && read(q)
	})
	if diff := cmp.Diff([]string(nil), again); diff != "" || !written {
		t.Errorf("the apply has read again what it had written: %s", diff)
	}
	s.wantNothingToDo()
}
