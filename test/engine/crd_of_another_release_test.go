package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const queuesCRD = "CustomResourceDefinition.apiextensions.k8s.io/queues.GROUP"

// Karpenter has one chart that manages its CRDs, and another one with the same CRDs in crds/.
func TestACRDOfAnotherHelmReleaseIsShared(t *testing.T) {
	t.Parallel()
	for name, takesOver := range map[string]bool{"by a create": false, "by a takeover": true} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", "")
			definition := s.queueDefinition("Namespaced", "")
			s.template(definition)
			s.must(s.helm("install", "types", "./chart"))
			before := s.mustLive(queuesCRD)
			s.ships(definition, releasedMaps("app"))
			if takesOver {
				s.must(s.upgrade())
				s.importIt()
			}
			s.unannounced = []string{s.place(queuesCRD)}
			s.mustApply()
			s.ships(definition, releasedMaps("app", "more"))
			s.mustApply()
			s.compare(before.GetAnnotations(), s.mustLive(queuesCRD).GetAnnotations())
			s.mustDestroy()
			s.compare(before.GetLabels(), s.mustLive(queuesCRD).GetLabels())
		})
	}
}

// Without the moved block, Terraform would uninstall the release, and Kubernetes would delete all custom resources.
func TestAChartOfCRDsMustTakeOverItsRelease(t *testing.T) {
	s := newHelmRelease(t, "helm3", "")
	s.template(s.queueDefinition("Namespaced", ""))
	s.must(s.upgrade())
	uid := s.mustLive(queuesCRD).GetUID()
	s.component.Defaults.Adoption = component.AdoptNever
	s.wantRefused("queues.GROUP", "moved block")
	s.component.Defaults = componentDefaults()
	s.wantRefused("Objects belong to a Helm release", "queues.GROUP", "moved block")

	s.importIt()
	s.mustApply()
	s.compare(uid, s.mustLive(queuesCRD).GetUID())
	s.wantError(s.helm("status", "c"), "not found")
}

func TestAComponentKeepsSharingACRDWithTheReleaseOfItsName(t *testing.T) {
	s := newHelmRelease(t, "helm3", "")
	definition := s.queueDefinition("Namespaced", "")
	s.template(definition)
	s.must(s.helm("install", "types", "./chart"))
	s.unannounced = []string{s.place(queuesCRD)}
	s.mustApply()
	s.must(s.upgrade("--take-ownership"))

	s.template(releasedMaps("app") + definition)
	s.mustApply()
	s.remove("Secret/component.c")
	s.mustApply()
	s.compare(0, len(s.ourMarks(s.mustLive(queuesCRD))))
	_, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
	s.wantError(err, "Objects belong to a Helm release")
}

func TestAdviceForTheOutdatedCRDOfAHelmRelease(t *testing.T) {
	s := newHelmRelease(t, "helm3", "")
	s.template(s.queueDefinition("Namespaced", ""))
	s.must(s.helm("install", "types", "./chart"))
	newer := s.queueDefinition("Namespaced", "size: {type: string}")
	s.ships(newer, releasedMaps("app"))
	_, err := s.plan()
	s.wantError(err, "Existing CRD lacks fields or versions", "skip_crds = true", "-target=helm_release.NAME")
	s.wantOmits(full(err), "depends_on")

	s.component.SkipCRDs = true
	s.mustApply()

	s.template(newer)
	s.must(s.helm("upgrade", "types", "./chart"))
	s.ships(newer, releasedMaps("app"))
	s.component.SkipCRDs = false
	s.unannounced = []string{s.place(queuesCRD)}
	s.mustApply()
}
