package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const keyedByName = "x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name],"

// routeStory applies a list with one item, in which redirect excludes target.
func (r *rig) routeStory(listType string) *story {
	r.create(evolvingCRD(`properties: {l: {type: array, `+listType+` items: {type: object, required: [name], not: {required: [redirect, target]},
  properties: {name: {type: string}, v: {type: integer}, redirect: {type: string}, target: {type: string},
    fault: {type: object, additionalProperties: {type: string}}}}}}`, "v1"))
	r.awaitSchema(routeWith(""))
	s := r.story("c", routeWith(""))
	s.mustApply()
	return s
}

func routeWith(keys string) string { return evolvingWidget("v1", "own", "l: [{name: a, "+keys+"}]") }

func TestOnlyANewNullRemovesAForeignKey(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		listType string
		policy   component.UpdatePolicy
	}{
		"override": {"", component.UpdateSSAOverride}, "merge": {"", component.UpdateSSAMerge}, "replace": {"", component.UpdateReplace},
		"a list with keys": {keyedByName, component.UpdateSSAOverride},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.routeStory(c.listType)
			s.component.Defaults.Update = c.policy
			const theirs = "name: a, target: theirs, fault: {abort: theirs}"
			r.editAs("operator", typedID, r.asJSON("spec: {l: [{"+theirs+"}]}"))
			s.write(routeWith("target: null, fault: null"))
			warned := s.planWarnings()
			s.wantSays(warned, "removes .spec.l[", "].target", "].fault")
			s.wantOmits(warned, "theirs")
			s.mustApply()
			r.compare(r.asJSON("[{name: a}]"), canonical(r.field(typedID, "spec.l")))

			r.editAs("operator", typedID, r.asJSON("spec: {l: [{"+theirs+"}]}"))
			s.wantNothingToDo()
			s.write(routeWith("target: null, fault: null, v: 1"))
			s.mustApply()
			r.compare(r.asJSON("[{v: 1, "+theirs+"}]"), canonical(r.field(typedID, "spec.l")))
		})
	}
}

func TestARefusalNamesTheForeignKeys(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.routeStory("")
	r.editAs("operator", typedID, r.asJSON("spec: {l: [{name: a, target: theirs, v: 1, fault: {example.com/abort: theirs}}]}"))
	s.write(routeWith("redirect: b"))
	_, err := s.plan()
	r.wantError(err, ".spec.l[0].target", "the value null")
	r.compare(false, strings.Contains(full(err), "theirs"))

	s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/l/*/v"}}
	s.write(routeWith("redirect: b, target: null, fault: {example.com/abort: null}"))
	warned := s.planWarnings()
	s.wantSays(warned, "removes .spec.l[0].target")
	s.wantOmits(warned, "keeps")
	s.mustApply()
	r.compare(r.asJSON("[{name: a, redirect: b, v: 1, fault: {}}]"), canonical(r.field(typedID, "spec.l")))
}
