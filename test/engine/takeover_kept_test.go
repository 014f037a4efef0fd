package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// readingConfig returns a Deployment with the ConfigMap that it reads.
func readingConfig(name, data string) string {
	chart := strings.NewReplacer("WORKLOAD", "Deployment", "SETTINGS", name, "FAIL", "", "REST", "").Replace(readsConfig)
	return strings.Replace(chart, "{name: "+name+"}}", "{name: "+name+"}, data: "+data+"}", 1)
}

// The takeover marks such an object as its own, so that it can delete it later.
func TestATakeoverKeepsWhatPodsReadAsItIs(t *testing.T) {
	t.Parallel()
	for name, next := range map[string]struct {
		chart string
		// entry and data are those of the kept ConfigMap afterwards.
		entry, data string
	}{
		"a destroy deletes it":      {},
		"the next apply deletes it": {chart: readingConfig("b", "{mode: newer}")},
		"the chart uses it again":   {readingConfig("a", "{mode: back}"), "used again (2)", `{"mode":"back"}`},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", readingConfig("a", "{mode: released, former: key}"))
			s.must(s.upgrade())
			s.eventually("the pods run", func() bool { return s.rolledOut(releasedWebID) })
			s.editAs("kubectl-edit", "ConfigMap/a", `{"data": {"mode": "edited"}}`)
			s.importIt()
			s.component.Wait = component.WaitApplied
			s.template(readingConfig("b", "{mode: new}"))
			opening, _ := s.mustPlan().Preview.Overview()
			s.wantSays(opening, "Deleted by a later apply: ConfigMap a")
			_, err := s.apply()
			s.must(err)
			s.compare(map[string]string{"a": "kept for running pods and taken over (1)", "b": "created (1)"}, s.configs("a", "b"))
			s.compare(`{"former":"key","mode":"edited"}`, canonical(s.field("ConfigMap/a", "data")))
			s.wantNothingToDo()

			if next.chart != "" {
				s.eventually("the new pods run", func() bool { return s.rolledOut(releasedWebID) })
				s.template(next.chart)
				_, err = s.apply()
				s.must(err)
				entry, exists := s.configs("a")["a"]
				s.compare(next.entry, entry)
				s.compare(next.entry != "", exists)
				if exists {
					s.compare(next.data, canonical(s.field("ConfigMap/a", "data")))
				}
				s.wantNothingToDo()
			}
			s.mustDestroy()
			s.compare(map[string]string{}, s.configs("a", "b"))
		})
	}
}

// revertedTakeover goes back to the chart of the release after a failed takeover. That has only marked the
// ConfigMap a, because it was going to prune it.
func revertedTakeover(t *testing.T, helm string) helmRelease {
	t.Helper()
	released := readingConfig("a", "{mode: released, former: key}")
	s := newHelmRelease(t, helm, released)
	s.must(s.upgrade())
	s.importIt()
	s.template(readingConfig("b", "{mode: new}") + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
	_, err := s.apply()
	s.wantError(err, "pre-upgrade hook")
	s.template(released)
	s.mustApply()
	return s
}

func TestFieldsOfHelmLeaveAfterARevertedTakeover(t *testing.T) {
	t.Parallel()
	for _, helm := range []string{"helm3", "helm4"} {
		t.Run(helm, func(t *testing.T) {
			s := revertedTakeover(t, helm)
			s.editAs("Terraform", "ConfigMap/a", `{"data": {"theirs": "1"}}`)
			s.template(readingConfig("a", "{mode: newer}"))
			s.compare("", s.planWarnings())
			s.mustApply()
			s.compare(`{"mode":"newer","theirs":"1"}`, canonical(s.field("ConfigMap/a", "data")))

			// What Helm writes after the provider is not part of the takeover.
			s.editAs("helm", "ConfigMap/a", `{"metadata": {"annotations": {"meta.helm.sh/release-name": "c"}}, "data": {"later": "1"}}`)
			s.template(readingConfig("a", "{mode: newest}"))
			s.mustApply()
			s.compare("1", s.field("ConfigMap/a", "data.later"))
		})
	}
}

func TestWarningsAfterARevertedTakeover(t *testing.T) {
	s := revertedTakeover(t, "helm3")
	s.editAs("helm", "ConfigMap/a", `{"data": {"unrecorded": "value-of-the-release"}}`)
	s.editAs("kubectl-edit", "ConfigMap/a", `{"data": {"debug": "1"}}`)
	s.wantSays(s.planWarnings(), "set by kubectl-edit", ".data.debug")
	s.wantOmits(s.planWarnings(), ".metadata")

	s.template(readingConfig("a", "{mode: newer}"))
	s.wantSays(s.planWarnings(), "will lose fields", ".data.debug", ".data.unrecorded")
	s.wantOmits(s.planWarnings(), ".metadata", "value-of-the-release")
	s.mustApply()
	s.compare(`{"mode":"newer"}`, canonical(s.field("ConfigMap/a", "data")))
}

func TestAnotherReleaseKeepsItsFieldsAfterARevertedTakeover(t *testing.T) {
	s := revertedTakeover(t, "helm3")
	s.editAs("helm", "ConfigMap/a", `{"metadata": {"annotations": {"meta.helm.sh/release-name": "other"}}, "data": {"theirs": "1"}}`)
	s.template(readingConfig("a", "{mode: newer, former: key}"))
	s.mustApply()
	s.compare("1", s.field("ConfigMap/a", "data.theirs"))
}
