package engine_test

import "testing"

// The manifests of an installed release cannot be corrected any more.
func TestATakeoverKnowsAnObjectWithAMisspeltAnnotation(t *testing.T) {
	const misspelt = "terraform-provider-component/aply-order"
	s := newHelmRelease(t, "helm3", annotatedMap("old", misspelt+": '1'", "v")+settings)
	s.must(s.upgrade())
	s.importIt()
	s.wantRefused("ConfigMap/NAMESPACE/old", "the annotation "+misspelt+" is unknown", "apply-order")

	s.template(settings)
	s.mustApply()
	s.wantExisting(false, "ConfigMap/old")
}
