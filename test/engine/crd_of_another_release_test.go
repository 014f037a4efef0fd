package engine_test

import "testing"

// Karpenter has one chart that manages its CRDs, and another one with the same CRDs in crds/.
func TestACRDOfAnotherHelmReleaseIsShared(t *testing.T) {
	t.Parallel()
	const id = "CustomResourceDefinition.apiextensions.k8s.io/queues.GROUP"
	for name, takesOver := range map[string]bool{"by a create": false, "by a takeover": true} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", "")
			definition := s.queueDefinition("Namespaced", "")
			s.template(definition)
			s.must(s.helm("install", "types", "./chart"))
			before := s.mustLive(id)
			s.ships(definition, releasedMaps("app"))
			if takesOver {
				s.must(s.upgrade())
				s.importIt()
			}
			s.unannounced = []string{s.place(id)}
			s.mustApply()
			s.ships(definition, releasedMaps("app", "more"))
			s.mustApply()
			s.compare(before.GetAnnotations(), s.mustLive(id).GetAnnotations())
			s.mustDestroy()
			s.compare(before.GetLabels(), s.mustLive(id).GetLabels())
		})
	}
}
