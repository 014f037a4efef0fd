package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestAKeptEditOutlivesAFailedApply(t *testing.T) {
	s := withEnforcingHook(t, errandConfigMap)
	s.addHook(workingHook{name: "verify", events: "post-install", weight: 5}, failingOnce())
	s.use(1)
	result, err := s.apply()
	s.wantError(err, "verify")
	s.wantSays(text(result.Warnings), keptEditsTitle)
	s.wantOmits(s.plannedDetails(), "closed")
	s.wantHookRuns(false)
	s.wantClosed(true)
}

func TestAKeptEditOutlivesAKilledApply(t *testing.T) {
	s := newErrandStory(t, errandConfigMap)
	s.addHook(s.target.hook("post-upgrade", "get, patch"), s.target.closeGate)
	s.addHook(workingHook{name: "verify", events: "post-upgrade", weight: 5}, doNothing)
	s.deploy(1)

	s.use(2)
	jobs := 0
	s.killApplyAfter(func(q request) bool {
		if q.writes() && createsJob(q) {
			jobs++
		}
		return jobs == 2
	})
	s.wantClosed(true)
	s.wantOmits(s.plannedDetails(), "closed")
}

func TestARepairOfAnEditedObjectRunsTheHookAgain(t *testing.T) {
	testneed.Slow(t)
	s := withEnforcingHook(t, errandWebhook)
	s.deploy(1)

	s.edit(s.target.id, levelHotfix)
	s.wantSays(s.plannedDetails(), "debug")
	s.wantSays(s.planWarnings(), "modified outside Terraform")
	s.wantHookRuns(true)
	s.wantClosed(true)

	s.remove(s.target.id)
	s.wantHookRuns(true)
	s.wantClosed(true)
}

func TestTheRepairOfAStoppedComponentRunsNoHook(t *testing.T) {
	s := withEnforcingHook(t, errandConfigMap)
	s.deploy(1)
	s.component.Stopped = true
	s.edit(s.target.id, levelHotfix)
	created := s.createdDuring(func() {
		_, err := s.apply()
		s.must(err)
	})
	s.compare("", created)
	s.wantNothingToDo()
}

func TestAnUpgradeEndsTheEditOfAHookThatItDrops(t *testing.T) {
	t.Parallel()
	// dropping returns an installed chart whose hook depends on a value.
	dropping := func(t *testing.T) *errandStory {
		s := withEnforcingHook(t, errandConfigMap)
		s.hooks = "{{ if not .Values.lax }}" + s.hooks + "{{ end }}"
		s.deploy(1)
		return s
	}
	drop := func(s *errandStory) {
		s.component.Values = map[string]any{"lax": true}
		s.component.Inputs = map[string]any{"values": s.component.Values}
	}

	t.Run("even if no manifest changes", func(t *testing.T) {
		s := dropping(t)
		drop(s)
		s.wantHookRuns(false)
		s.wantClosed(false)
	})

	t.Run("even if its first attempt fails", func(t *testing.T) {
		s := dropping(t)
		drop(s)
		s.addHook(workingHook{name: "migrate", events: "pre-upgrade"}, failingOnce())
		s.use(1)
		_, err := s.apply()
		s.wantError(err, "migrate")
		s.wantClosed(true)
		s.mustApply()
		s.wantClosed(false)
	})
}

func TestAChangedFileAloneResetsNoEditUnlessHooksRun(t *testing.T) {
	t.Parallel()
	for events, runs := range map[string]bool{"post-install": false, afterEachDeployment: true} {
		t.Run(events, func(t *testing.T) {
			s := newErrandStory(t, errandConfigMap)
			s.addHook(s.target.hook(events, "get, patch"), s.target.closeGate)
			s.deploy(1)

			s.use(1)
			files, _ := s.component.Source.(source.Files)
			files["templates/main.yaml"] += "\n# a comment"
			planned := s.mustPlan()
			s.compare(runs, !planned.NothingToDo)
			s.compare(runs, planned.Preview.Planned.ResetsHookEdit[s.place(s.target.id)])

			// Neither does the apply that records the file.
			s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
			s.wantHookRuns(runs)
			s.wantClosed(true)
		})
	}
}

func TestAnUpgradeEndsAHotfixFromTheTimeOfAHook(t *testing.T) {
	s := newErrandStory(t, errandWorkloads[0])
	const image = "/spec/template/spec/containers/0/image"
	s.addHook(s.target.hook("post-install", "get, patch"), func(as hookAccount) error {
		return as.patch(s.target.id, image, "hotfix")
	})
	s.deploy(1)

	s.use(2)
	s.compare(overview.RestartPossible, s.mustPlan().Preview.Planned.Restarts[s.place(s.target.id)])
	s.mustApply()
	s.wantOmits(canonical(s.mustLive(s.target.id).Object["spec"]), "hotfix")
}

func TestAnUpgradeKeepsTheEditOfAHookIfItsResetWouldLoseData(t *testing.T) {
	// The manifest has no replicas, so a write brings back the default of one.
	s := newErrandStory(t, errandTarget{
		id:       "StatefulSet.apps/NAMESPACE/db",
		resource: "statefulsets.apps",
		body: "apiVersion: apps/v1, kind: StatefulSet, spec: {" + deletesScaled + " volumeClaimTemplates: [" + volumeClaim + "], " +
			strings.TrimPrefix(errandPods, "replicas: 1,") + "}",
		gate:   gateAnnotation,
		closed: "closed",
	})
	s.addHook(s.target.hook("post-install", "get, patch"), s.target.closeGate)
	s.deploy(1)
	s.edit(dbSet, `{"spec": {"replicas": 2}}`)
	s.awaitClaims("data-db-0 data-db-1")

	s.use(2)
	s.wantOmits(s.planWarnings(), "resets the edits of hooks", "deleted with its data")
	s.spare(reported, dbSet)
	s.mustApply()
	s.wantClosed(true)
	s.wantFields(map[string]any{"ConfigMap/main data.version": "v2", dbSet + " spec.replicas": int64(2)})
	s.compare("data-db-0 data-db-1", s.lastingClaims())

	t.Log("Once no data is at stake, the next upgrade resets the edit.")
	s.involve(dbSet)
	s.edit(dbSet, `{"spec": {"replicas": 1}}`)
	s.awaitClaims("data-db-0")
	s.use(3)
	s.wantSays(s.planWarnings(), "resets the edits of hooks")
	s.mustApply()
	s.wantClosed(false)
}

func (s *errandStory) awaitClaims(names string) {
	s.Helper()
	s.eventually("the lasting claims are "+names, func() bool { return s.lastingClaims() == names })
}

func TestTheEditsOfHooksSurviveARecordThatDoesNotNoteThem(t *testing.T) {
	s := withEnforcingHook(t, errandSecret)
	s.deploy(1)
	s.forgetHookEdits()
	s.wantNothingToDo()

	// The first apply notes the edit, although it does not write the object.
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.wantHookRuns(false)
	s.wantClosed(true)
	for key, item := range s.record().Keys() {
		s.compare(strings.HasSuffix(key, "/target"), item.HookEdit != nil)
	}

	s.forgetHookEdits()
	s.edit(s.target.id, levelHotfix)
	s.wantHookRuns(true)
	s.wantClosed(true)

	s.forgetHookEdits()
	s.hooks = ""
	s.deploy(2)
	s.wantClosed(false)
}

func TestTheEditOfAHooksProgramSurvivesARecordThatDoesNotNoteIt(t *testing.T) {
	testneed.Slow(t)
	s := newErrandStory(t, errandSecret)
	s.addHook(s.target.hook(afterEachDeployment, "get, update"), func(hookAccount) error {
		s.editAs("kube-webhook-certgen", s.target.id, `{"data": {"gate": "`+s.target.closed+`"}}`)
		return nil
	})
	s.deploy(1)
	s.forgetHookEdits()
	s.wantNothingToDo()

	t.Log("The repair of another object ends the old format.")
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.wantHookRuns(false)
	s.edit(s.target.id, levelHotfix)
	s.wantHookRuns(true)
	s.wantClosed(true)

	t.Log("A deleted object has no managers that could tell of an edit.")
	s.forgetHookEdits()
	s.remove(s.target.id)
	s.wantHookRuns(true)
	s.wantClosed(true)
}

// forgetHookEdits makes the record one that was last applied in format 15.
func (s *errandStory) forgetHookEdits() {
	s.Helper()
	store := record.NewStore(s.others, s.component.Namespace, s.component.Name)
	rec, err := store.Load(s.Context())
	s.must(err)
	rec.MigratedFrom = 15
	for i := range rec.Inventory {
		rec.Inventory[i].HookEdit = nil
	}
	s.must(store.Save(s.Context(), rec))
}
