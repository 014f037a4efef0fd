package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestAnUpdateAsksAboutACustomResourceWithPVCs(t *testing.T) {
	t.Parallel()
	for verb, stays := range map[string]bool{"annotate": true, "delete": false} {
		t.Run(verb, func(t *testing.T) {
			t.Parallel()
			s := databaseStory(t, "")
			s.component.SkipSafeguards = true // That is no answer to this question.
			s.write(configMap("y"))
			_, err := s.plan()
			s.wantError(err, "it is no longer in the manifests")

			// With unknown values, only the plan of the apply sees it.
			_, atApply := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true})
			s.wantError(atApply, needsDecision)

			s.decideAsAdvised(err, verb)
			s.mustApply()
			s.compare(stays, s.live(ordersID) != nil)
		})
	}

	t.Run("a revert passes", func(t *testing.T) {
		t.Parallel()
		s := databaseStory(t, "")
		s.write(configMap("x"))
		s.wantRefused(needsDecision)
		s.write(ordersDatabase("", "engine: a") + configMap("x"))
		s.wantNothingToDo()
	})

	t.Run("one without a PVC is pruned", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		r.installDatabases(databaseType)
		s := r.story("c", ordersDatabase("", "")+configMap("x"))
		s.mustApply()
		s.write(configMap("x"))
		s.mustApply()
		s.wantExisting(false, ordersID)
	})

	t.Run("a move to another component passes", func(t *testing.T) {
		t.Parallel()
		s := databaseStory(t, "")
		uid := s.mustLive(ordersID).GetUID()
		successor := s.rig.story("successor", ordersDatabase("adoption-policy: always", "engine: a"))
		s.write(configMap("x"))

		beginRun(s, successor)
		successor.mustPlan()
		s.mustPlan()
		successor.mustApply()
		s.mustApply()
		s.compare(uid, s.mustLive(ordersID).GetUID())
	})
}

func TestAReplacementAsksAboutACustomResourceThatItsSuccessorLacks(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"c", "renamed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := databaseStory(t, "")
			s.refresh()
			s.component.Name = name
			s.planReplacement() // The successor has it.

			s.write(configMap("x"))
			_, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
			s.wantError(err, "the component that replaces this one does not contain it")
			s.decideAsAdvised(err, "annotate")
			s.planReplacement()
		})
	}
}

func TestADestroyAsksAboutAnAdoptedCustomResourceWithPVCs(t *testing.T) {
	t.Parallel()
	for verb, stays := range map[string]bool{"annotate": true, "delete": false} {
		t.Run(verb, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.installDatabases(databaseType)
			r.apply("kubectl", strings.TrimSuffix(ordersDatabase("", "engine: a"), "---\n"))
			r.giveClaim(ordersID, "orders-1")
			s := r.story("c", ordersDatabase("", "engine: a")+configMap("x"))
			s.mustApply()

			// A plan without the cluster cannot ask, so the deletion does.
			offline, _ := s.passed(engine.Offline(engine.Options{}).PlanDelete(t.Context(), s.identity(), *s.prior))
			_, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: offline, Timeout: patience})
			s.wantError(err, needsDecision)
			s.wantExisting(true, "ConfigMap/x")

			// Terraform does not refresh a removed block.
			_, err = s.tryPlanDelete()
			s.wantError(err, "it existed before the component")
			s.decideAsAdvised(err, verb)
			_, err = s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience})
			s.must(err)
			s.wantExisting(false, "ConfigMap/x")
			s.compare(stays, s.live(ordersID) != nil)
		})
	}
}
