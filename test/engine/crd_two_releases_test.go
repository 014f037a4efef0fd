package engine_test

import (
	"maps"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// twoReleasesWithOneCRD installs a chart with crds/ twice, and imports both releases. Each has its own process.
func twoReleasesWithOneCRD(t *testing.T) (first, second helmRelease) {
	first = newHelmRelease(t, "helm3", "")
	first.ships(first.queueDefinition("Namespaced", ""), releasedMaps("app"))
	second = helmRelease{newRig(t).story("c", ""), first.program}
	second.component.Source = maps.Clone(first.chart())
	for _, s := range []helmRelease{first, second} {
		s.must(s.upgrade())
		s.importIt()
	}
	return first, second
}

// wantQueuesOwnedBy checks which component has the CRD of a story's chart.
func (s helmRelease) wantQueuesOwnedBy(owner helmRelease) {
	s.Helper()
	s.wantSays(s.engine.Access().OwnerLabels().OwnerOf(s.mustLive(queuesCRD)).ID, "/"+owner.namespace+"/c")
}

func TestTheSecondOfTwoReleasesFindsItsCRD(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	t.Run("and shares it", func(t *testing.T) {
		first, second := twoReleasesWithOneCRD(t)
		first.mustApply()
		second.compare("2 to take over", second.mustPlan().Preview.Planned.Summary)
		second.wantOmits(second.planText(), "deleted outside", "missing")

		second.unannounced = []string{first.place(queuesCRD)}
		second.mustApply()
		second.mustDestroy()
		first.wantQueuesOwnedBy(first)
		first.wantNothingToDo()
	})

	t.Run("and takes it with the adoption policy Always", func(t *testing.T) {
		first, second := twoReleasesWithOneCRD(t)
		first.mustApply()
		second.component.Defaults.Adoption = component.AdoptAlways
		second.wantSays(second.planWarnings(), first.place("queues.GROUP"), first.namespace+"/c")
		second.mustApply()
		first.wantQueuesOwnedBy(second)
	})

	t.Run("and leaves it alone with skip_crds", func(t *testing.T) {
		first, second := twoReleasesWithOneCRD(t)
		first.mustApply()
		before := first.versions(queuesCRD)
		second.component.SkipCRDs = true
		second.unannounced = []string{first.place(queuesCRD)}
		second.mustApply()
		second.mustDestroy()
		first.compare(before, first.versions(queuesCRD))
	})

	t.Run("or creates it if it is gone", func(t *testing.T) {
		first, second := twoReleasesWithOneCRD(t)
		first.remove(queuesCRD)
		first.eventually("the CRD is gone", func() bool { return first.live(queuesCRD) == nil })
		second.wantSays(second.mustPlan().Preview.Planned.Summary, "1 to create")
		second.wantOmits(second.plannedDetails(), "deleted outside")
		second.mustApply()
		first.wantQueuesOwnedBy(second)
	})
}

func TestAReleaseThatLosesTheRaceForItsCRDSharesIt(t *testing.T) {
	first, second := twoReleasesWithOneCRD(t)
	second.wire.onceBefore(writesTo(first.place("customresourcedefinitions/queues.GROUP")), func() { first.mustApply() })
	second.unannounced = []string{first.place(queuesCRD)}
	second.mustApply()
	second.mustDestroy()
	first.wantQueuesOwnedBy(first)
	first.wantNothingToDo()
}
