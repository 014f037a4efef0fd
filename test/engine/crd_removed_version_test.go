package engine_test

import "testing"

func TestOnlyAChangeNamesARemovedAPIVersion(t *testing.T) {
	t.Parallel()
	const schema = "properties: {size: {type: integer}}"
	widget := evolvingWidget("v1beta1", "main", "size: 1")
	r := newRig(t)
	r.create(evolvingCRD(schema, "v1beta1", "v1"))
	r.awaitSchema(widget)
	s := r.story("c", widget+"---\n"+valueOf("a"))
	s.mustApply()
	r.apply("operator", evolvingCRD(schema, "v1"))
	catalog := r.engine.Access().Cluster.Catalog
	r.eventually("discovery lacks the version", func() bool {
		catalog.ForgetTypes(r.Context())
		_, err := catalog.TypeFor(r.Context(), r.gvk("Widget", "v1beta1"))
		return err != nil
	})
	s.anotherRun()
	s.wantNothingToDo()
	s.wantNoWarning()

	s.write(widget + "---\n" + valueOf("b"))
	s.engine.Access().TypesGrace = 0
	_, err := s.apply()
	r.wantError(err, "Unknown kind", "v1beta1")
}
