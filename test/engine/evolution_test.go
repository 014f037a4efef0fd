package engine_test

import (
	"strings"
	"testing"
)

// The plan of an operator's upgrade says what its users lose; without users it says nothing.
func TestAPlanNamesWhatInstancesLose(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const crd = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.GROUP}
spec:
  group: GROUP
  names: {kind: Widget, plural: widgets, singular: widget, listKind: WidgetList}
  scope: Namespaced
  versions:
  - {name: v1alpha1, served: true, storage: false, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}}}}}
`
	s := r.story("c", crd)
	s.mustApply()
	defer s.mustDestroy()
	s.write(strings.NewReplacer(", color: {type: string}", "",
		"  - {name: v1alpha1, served: true, storage: false, "+
			"schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}\n", "").Replace(crd))
	if said := text(s.mustPlan().Checked.Warnings); strings.Contains(said, "is removed") {
		t.Errorf("nobody loses anything, but the plan says:\n%s", said)
	}
	r.create("{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}, spec: {size: 1, color: red}}")
	for range 2 {
		// The second plan knows that the dry-run passes.
		said := text(s.mustPlan().Checked.Warnings)
		for _, part := range []string{
			"1 CRD of component", "1 instance: NAMESPACE/w", "version v1alpha1 is removed", "version v1: .spec.color is removed",
		} {
			if !strings.Contains(said, r.place(part)) {
				t.Errorf("the plan does not say %q:\n%s", r.place(part), said)
			}
		}
	}
	r.remove("Widget.GROUP/w")
}
