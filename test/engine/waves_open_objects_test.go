package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// The plan announces whether an object is created or adopted, also if its content is known only at apply.
func TestOpenObjectsAreAnnounced(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	dir := t.TempDir()
	r.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {host: old}}")
	s := r.story("c", `{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {host: "${host}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: ours}, data: {host: "${host}"}}`)
	open := func() {
		s.process(dir)
		s.component.PostBuild, s.component.Unresolved = &component.PostBuild{}, []string{"host"}
	}
	known := func() {
		s.process(dir)
		s.component.PostBuild, s.component.Unresolved = &component.PostBuild{Substitute: map[string]string{"host": "new"}}, nil
	}
	open()
	s.component.Defaults.Adoption = component.AdoptNever
	_, err := s.plan()
	r.wantError(err, "Object already exists", "ConfigMap/NAMESPACE/theirs")

	open()
	s.component.Defaults.Adoption = component.AdoptIfUnowned
	approved := s.mustPlan()
	said := text(approved.Checked.Warnings)
	for _, part := range []string{
		"1 existing object will be adopted", "ConfigMap/NAMESPACE/theirs   no owner; fields set by kubectl-edit; changes known after apply",
	} {
		if !strings.Contains(said, r.place(part)) {
			t.Errorf("the plan does not say %q:\n%s", r.place(part), said)
		}
	}

	// Nobody has approved the adoption of an object that the plan was to create.
	r.create(configMap("ours"))
	known()
	_, err = s.execute(t.Context(), approved.Preview.Planned.Objects)
	r.wantError(err, "Object was created after the plan", "ConfigMap/NAMESPACE/ours")
	r.remove("ConfigMap/ours")
	known()
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/theirs data.host": "new", "ConfigMap/ours data.host": "new"})
	s.mustDestroy()
}

// An object that reads an exported value is announced, too: the apply plans it only when it has the value.
func TestAdoptionOfAnObjectThatReadsAnExport(t *testing.T) {
	t.Parallel()
	r := newRigWith(t, engine.Options{CacheDir: t.TempDir()})
	r.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {ip: old}}")
	s := r.story("c", `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs, annotations: {terraform-provider-component/apply-order: "1"}}, data: {ip: "${ip}"}}`)
	s.component.Export = map[string]component.Export{"ip": {Object: r.place("Service/NAMESPACE/web"), Field: "/spec/clusterIP"}}
	s.component.Defaults.Adoption = component.AdoptNever
	_, err := s.plan()
	r.wantError(err, "Object already exists", "ConfigMap/NAMESPACE/theirs")
	s.component.Defaults.Adoption = component.AdoptIfUnowned
	if said := s.planWarnings(); !strings.Contains(said, "1 existing object will be adopted") {
		t.Errorf("the plan says:\n%s", said)
	}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/theirs data.ip": r.field("Service/web", "spec.clusterIP")})
	s.mustDestroy()
}
