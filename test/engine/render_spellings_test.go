package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
)

// The key of a custom resource has no namespace if its manifest has none, and its CRD is not in the component.
func TestCustomResourceWithoutNamespace(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.story("types", widgetsDefinition).mustApply()
	key, id := r.place("Widget.GROUP/w"), r.place("Widget.GROUP/NAMESPACE/w")
	s := r.story("c", `{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}, spec: {port: 5432, dsn: Zq81xLw7}}`)
	s.component.SensitiveFields = component.FieldPaths{id: {"/spec/dsn"}}
	s.component.Export = map[string]component.Export{"port": {Object: id, Field: "/spec/port"}, "same": {Object: key, Field: "/spec/port"}}
	result := s.mustApply()
	r.compare(map[string]string{"port": "5432", "same": "5432"}, result.Exports)
	if shown := result.Objects[key]; !strings.Contains(shown, "5432") || strings.Contains(shown, "Zq81xLw7") {
		t.Errorf("the object is shown as %q", shown)
	}

	s.component.ReadyWhen = component.Conditions{r.place("Widget.GROUP/*/*"): "object.spec.port == 1"}
	s.component.ReadyTimeout = time.Second
	s.write(`{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}, spec: {port: 5433, dsn: Zq81xLw7}}`)
	s.component.Export = nil
	_, err := s.apply()
	r.wantError(err, "not ready", id)

	rec, err := follow.Load(t.Context(), r.engine.Access(), s.identity())
	if err != nil {
		t.Fatal(err)
	}
	now, err := follow.Read(t.Context(), r.engine.Access(), rec)
	if err != nil {
		t.Fatal(err)
	}
	if lines := now.Diagnosis(t.Context()); now.Objects()[0].Key != key || len(lines) == 0 || !strings.HasPrefix(lines[0], " "+key+" ") {
		t.Errorf("the status names %s, and its diagnosis is %q", now.Objects()[0].Key, lines)
	}
}
