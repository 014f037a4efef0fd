package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
)

const (
	// looksUpServices renders nothing.
	looksUpServices = `{{ $_ := lookup "v1" "Service" .Release.Namespace "" }}`
	keptAccountHook = `
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner,
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/resource-policy: keep}}}
`
)

// planTainted is the plan of the create that Terraform asks for if the component is tainted.
func (s *story) planTainted() *plan.Plan {
	s.Helper()
	s.nextProcess()
	planned, err := s.engine.Plan(s.Context(), s.component, nil, plan.Options{
		IsReplaced:            func(owner string) bool { return owner == s.prior.Private.Owner },
		DispositionOfExisting: func(string) replacements.Disposition { return replacements.Replaced },
	})
	s.must(err)
	return planned
}

func TestOnlyAReplacementWithALookupHidesItsObjects(t *testing.T) {
	t.Parallel()
	replace := func(s *story) *plan.Plan {
		s.mustApply()
		return s.planReplacement()
	}
	for name, test := range map[string]struct {
		template string
		plan     func(*story) *plan.Plan
		hides    bool
	}{
		"a replacement with a lookup": {looksUpServices + settings, replace, true},
		"one that renders nothing until its object is gone": {
			`{{ if not (lookup "v1" "Service" .Release.Namespace "web") }}` + "\n" + settings + "{{ end }}",
			func(s *story) *plan.Plan {
				s.mustApply()
				s.create("{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}")
				return s.planReplacement()
			},
			true,
		},
		"a replacement without a lookup": {settings, replace, false},
		"a first installation":           {looksUpServices + settings, (*story).mustPlan, false},
		"an adoption": {looksUpServices + settings, func(s *story) *plan.Plan {
			s.create(settings)
			return s.mustPlan()
		}, false},
		"the retry of a failed installation": {
			looksUpServices + settings + withFailingPods(hookJob("seed", "post-install", "")),
			func(s *story) *plan.Plan {
				_, err := s.apply()
				s.wantError(err, "Job.batch/NAMESPACE/seed")
				return s.planTainted()
			},
			false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.template)
			planned := test.plan(s).Preview
			_, knowsDetails := planned.Details(true)
			s.compare(!test.hides, knowsDetails)
			s.compare(!test.hides, planned.Planned.KnowsNames())
			s.compare(0, len(planned.Planned.UnknownContent))
			// The overview of any replacement is unknown while it may create or adopt an object.
			_, knowsOverview := planned.Overview()
			s.compare(!test.hides && planned.Planned.KnowsAdoptions(), knowsOverview)
		})
	}
}

func TestAReplacementWithALookupIsStillChecked(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	template := looksUpServices + settings + "---\n" + volumeClaim + "\n---\n"
	s := r.chartStory("c", template)
	s.mustApply()
	s.component.Name = "renamed"
	s.wantSays(text(s.planReplacement().Checked.Warnings), "will take over 1 object", "PersistentVolumeClaim/NAMESPACE/data")

	r.story("other", configMap("theirs")).mustApply()
	s.template(template + configMap("theirs") + "\n---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 0}]}}")
	_, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
	s.wantError(err, "ConfigMap/NAMESPACE/theirs", "NAMESPACE/other", "Service/NAMESPACE/web", "spec.ports[0].port")
}

func TestAReplacementPromisesOnlyToCreateTheHooksThatAreGone(t *testing.T) {
	t.Parallel()
	for name, planOf := range map[string]func(*story) *plan.Plan{
		"-replace": (*story).planReplacement,
		"a taint":  (*story).planTainted,
		"a taint without a refresh": func(s *story) *plan.Plan {
			planned, err := s.engine.Plan(s.Context(), s.component, nil, plan.Options{})
			s.must(err)
			return planned
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", settings+keptAccountHook+
				hookJob("seed", "pre-install", ", helm.sh/hook-delete-policy: hook-succeeded"))
			s.mustApply()
			first := planOf(s)
			s.compare(map[string]string{s.place("Job.batch/NAMESPACE/seed"): "created (1)"}, first.Preview.Planned.KnownChanges())

			s.deleteUnplanned()
			s.nextProcess()
			s.wantConsistent(first, s.mustPlan())
		})
	}
}

func TestAReplacementRefusesAHookThatAnotherComponentHasTaken(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", settings+keptAccountHook)
	s.mustApply()
	other := r.story("other", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner}}")
	other.component.Defaults.Adoption = component.AdoptAlways
	other.mustApply()

	_, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
	s.wantError(err, "ServiceAccount/NAMESPACE/runner", "NAMESPACE/other")
}

func TestAReplacementRunsAKeptJobAgainUnderAnyAdoptionPolicy(t *testing.T) {
	t.Parallel()
	const job = "Job.batch/migrate"
	for _, adoption := range []component.AdoptionPolicy{component.AdoptNever, component.AdoptIfUnowned} {
		t.Run(string(adoption), func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", settings+hookJob("migrate", "pre-install,pre-upgrade", ", helm.sh/resource-policy: keep"))
			s.component.Defaults.Adoption = adoption
			s.mustApply()
			before := s.mustLive(job).GetUID()

			s.replaceWithItsPolicy()
			if s.mustLive(job).GetUID() == before {
				t.Error("the Job has not run again")
			}
		})
	}
}

func TestWhoseOrphanedClaimIsAfterAReplacement(t *testing.T) {
	t.Parallel()
	const claim = "PersistentVolumeClaim/data"
	for name, test := range map[string]struct {
		adoption        component.AdoptionPolicy
		outlivesDestroy bool
	}{
		"a component that adopts nothing gets it back as its own": {component.AdoptNever, false},
		"any other one adopts it, so that a destroy spares it":    {component.AdoptIfUnowned, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", settings+"---\n"+volumeClaim)
			s.component.Defaults.Adoption = test.adoption
			deletes := s.component.Defaults.Delete
			s.component.Defaults.Delete = component.DeleteOrphan
			s.mustApply()
			uid := s.mustLive(claim).GetUID()

			// The second replacement finds what the first one has handed over.
			for range 2 {
				s.replaceWithItsPolicy()
				s.compare(uid, s.mustLive(claim).GetUID())
			}

			s.component.Defaults.Delete = deletes
			s.mustApply()
			s.mustDestroy()
			s.compare(test.outlivesDestroy, s.live(claim) != nil)
		})
	}
}

func TestADestroyHandsNoOrphanToAComponentThatAdoptsNothing(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings)
	s.component.Defaults.Adoption = component.AdoptNever
	s.component.Defaults.Delete = component.DeleteOrphan
	s.mustApply()

	deletion := s.plannedDeletion()
	deletion.Adoption = component.AdoptNever
	_, err := s.runDeletion(t.Context(), deletion)
	s.must(err)
	s.prior = nil
	s.wantRefused("ConfigMap/NAMESPACE/settings", "already exists")
}

func TestATaintedComponentThatHasNeverRunIsReplaced(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim)
	s.switchTo(component.StatusStopped)
	first := s.planTainted()
	s.compare(true, first.Replaced)

	s.deleteUnplanned()
	s.nextProcess()
	s.wantConsistent(first, s.mustPlan())
}

func TestAKeptDeleteHookStopsNoLaterReplacement(t *testing.T) {
	t.Parallel()
	const keep = ", helm.sh/resource-policy: keep"
	s := newRig(t).chartStory("c", settings+hookJob("dump", "pre-delete", keep)+hookJob("clean", "post-delete", keep)+
		"---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: cleaner, annotations: {helm.sh/hook: post-delete"+keep+"}}}")
	s.component.Defaults.Adoption = component.AdoptNever
	s.mustApply()
	s.replaceWithItsPolicy()
	before := s.mustLive("Job.batch/clean").GetUID()

	s.replaceWithItsPolicy()
	if s.mustLive("Job.batch/clean").GetUID() == before {
		t.Error("the Job has not run again")
	}
}
