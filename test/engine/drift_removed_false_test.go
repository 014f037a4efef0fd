package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAFalseThatAControllerMayHaveDropped(t *testing.T) {
	t.Parallel()
	const (
		open     = "x-kubernetes-preserve-unknown-fields: true"
		declared = open + ", properties: {git: {type: object, properties: {insecure: {type: boolean}, url: {type: string}}}}"
		spec     = "git: {insecure: false, url: a}"
		warning  = "A controller may have dropped false"
	)
	start := func(t *testing.T, schema, manager string) (s *story, drop func()) {
		t.Parallel()
		r := newRig(t)
		r.create(evolvingCRD(schema, "v1"))
		widget := evolvingWidget("v1", "own", spec)
		r.awaitSchema(widget)
		s = r.story("c", widget)
		s.mustApply()
		drop = func() {
			r.editAs(manager, typedID, r.asJSON("{metadata: {annotations: {seen: a}}, spec: {git: {insecure: null}}}"))
		}
		drop()
		return s, drop
	}
	t.Run("a declared field is typed beside unknown ones", func(t *testing.T) {
		s, _ := start(t, declared, "operator")
		s.wantNothingToDo()
	})
	t.Run("without a controller, it is ordinary drift", func(t *testing.T) {
		s, _ := start(t, open, "kubectl-edit")
		s.compare(false, s.mustPlan().NothingToDo)
		s.wantOmits(s.planWarnings(), warning)
	})
	t.Run("ignore_fields ends the drift", func(t *testing.T) {
		s, drop := start(t, open, "operator")
		planned := s.mustPlan()
		s.compare(false, planned.NothingToDo)
		said := text(planned.Checked.Warnings)
		s.wantSays(said, warning, "ignore_fields")
		s.component.IgnoreFields = component.FieldPaths{s.advised(said, `"(.*)" = \[`): {s.advised(said, ` = \["(.*)"\]`)}}
		s.wantOmits(s.planWarnings(), warning)
		s.unannounced = []string{s.place(typedID)} // The dry run shows that there is nothing to write.
		s.mustApply()
		drop()
		s.wantNothingToDo()
	})
	t.Run("so does a manifest without the field", func(t *testing.T) {
		s, drop := start(t, open, "operator")
		s.write(evolvingWidget("v1", "own", "git: {url: a}"))
		s.wantOmits(s.planWarnings(), warning)
		s.mustApply()
		drop()
		s.wantNothingToDo()
	})
}
