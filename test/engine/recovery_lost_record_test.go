package engine_test

import (
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const backupSecret = "Secret/backup.c"

func TestDependentsStopADestroyWithoutTheRecord(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	database, app := r.story("c", configMap("database")), r.story("app", configMap("app"))
	app.component.Dependencies = []component.Identity{database.identity()}
	database.mustApply()
	app.mustApply()
	r.remove(serverRecord)

	database.component.SkipSafeguards = true // It does not cover dependents, with or without a record.
	r.wantSays(database.deletionWarnings(), "Other components depend on component NAMESPACE/c", "NAMESPACE/app")
	r.wantError(database.destroyWithoutRecord(), "cannot be deleted yet", "NAMESPACE/app (Ready)", "Nothing was deleted")
	r.mustLive("ConfigMap/database")

	var group errgroup.Group
	for _, deletion := range []engine.Deletion{database.plannedDeletion(), app.plannedDeletion()} {
		group.Go(func() error {
			_, _, err := r.engine.Delete(t.Context(), deletion)
			return err
		})
	}
	r.must(group.Wait())
	r.compare(true, r.live("ConfigMap/database") == nil && r.live("ConfigMap/app") == nil)
}

func TestACycleIsDestroyedWithoutTheRecord(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	first, second := r.story("c", configMap("first")), r.story("second", configMap("second"))
	first.mustApply()
	second.component.Dependencies = []component.Identity{first.identity()}
	second.mustApply()

	// A plan refuses a cycle that it can see, but two states can form one.
	first.component.Dependencies = []component.Identity{second.identity()}
	r.remove(serverRecord)

	first.plannedDeletion()
	r.wantOmits(first.deletionWarnings(), "depend")
	r.must(first.destroyWithoutRecord())
	second.mustDestroy()
	r.compare(true, r.live("ConfigMap/first") == nil && r.live("ConfigMap/second") == nil)
}

func TestManagedTypesStopADestroyWithoutTheRecord(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetType)
	s := r.story("c", configMap("operator"))
	s.component.AdditionalManagedTypes = []string{r.place("*.GROUP")}
	s.mustApply()
	r.create("{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: theirs, namespace: NAMESPACE}}")
	r.remove(serverRecord)

	r.wantError(s.destroyWithoutRecord(), "cannot be deleted yet", "NAMESPACE/theirs", "Nothing was deleted")
	r.mustLive("ConfigMap/operator")

	s.component.SkipSafeguards = true
	r.must(s.destroyWithoutRecord())
	r.compare(true, r.live("ConfigMap/operator") == nil)
	r.mustLive("Gadget.GROUP/NAMESPACE/theirs")
}

func TestAPlanWarnsThatItCannotRollBackWithoutTheRecord(t *testing.T) {
	t.Parallel()
	const title = "Component NAMESPACE/c cannot roll back this update"
	unchanged := keptLogin + releasedMaps("app")
	failing := unchanged + releasedMaps("added") + failingLater
	s := newRig(t).chartStory("c", unchanged)
	s.mustApply()
	s.remove(serverRecord)

	s.template(failing)
	s.wantOmits(s.planWarnings(), "roll")
	s.component.OnNotReady = component.NotReadyRollsBack
	said := s.planWarnings()
	s.wantSays(said, title, "record, which is lost", "apply the unchanged one first")
	s.wantOmits(said, "wait =")

	// The advice works.
	s.template(unchanged)
	s.wantOmits(s.planWarnings(), "roll")
	s.mustApply()
	s.template(failing)
	s.wantOmits(s.planWarnings(), "roll")
	result, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/check")
	s.compare(true, result.RolledBack)

	// Another cluster has no record either, but has lost none.
	s.elsewhere(engine.Options{})
	s.engine.Access().Options.AllowClusterChange = true
	s.component.Name = "moved"
	s.template(releasedMaps("moved"))
	s.wantOmits(s.planWarnings(), "cannot roll back")
}

func TestTheBackupOfAKilledUpdateIsDiscardedWithoutTheRecord(t *testing.T) {
	t.Parallel()
	for name, next := range map[string]func(*story){
		"by an apply":  func(s *story) { s.mustApply() },
		"by a destroy": func(s *story) { s.must(s.destroyWithoutRecord()) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", configMap("app"))
			s.component.OnNotReady = component.NotReadyRollsBack
			s.mustApply()

			before := s.prior
			s.write(releasedMaps("app", "added"))
			s.wire.refuseAfter(writesTo("configmaps/added"))
			s.compare(true, s.dies() != nil)
			s.prior = before // A killed run returns no state.
			s.unannounced = []string{s.place("ConfigMap/NAMESPACE/added")}
			s.mustLive(backupSecret)
			s.remove(serverRecord)

			next(s)
			s.compare(true, s.live(backupSecret) == nil)
		})
	}
}

func TestADestroyWithItsRecordLooksForNeitherBackupNorRelease(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("app"))
	s.mustApply()
	deletion := s.plannedDeletion()

	s.wire.clear()
	_, err := s.runDeletion(t.Context(), deletion)
	s.must(err)
	// The one search is that for the further Secrets of the record.
	s.compare(1, len(s.wire.all(listOf("namespaces/"+s.namespace+"/secrets"))))
}

// suspendedCreate is a failed create that a suspended one has resumed, so that its state has no objects.
func suspendedCreate(t *testing.T, template string) *story {
	t.Parallel()
	s := newRig(t).chartStory("c", template+failingLater)
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/check")

	s.prior = nil // Terraform plans the replacement of a tainted resource as a create.
	s.component.Suspend = true
	_, err = s.apply()
	s.must(err)
	s.compare(0, len(s.prior.Objects))
	s.remove(serverRecord)
	return s
}

func TestASuspendedCreateOutlivesItsRecord(t *testing.T) {
	t.Parallel()
	t.Run("and is destroyed", func(t *testing.T) {
		s := suspendedCreate(t, releasedMaps("app")+"\n---\n"+volumeClaim)
		said := text(s.warningsOfRefresh())
		s.wantSays(said, "The next apply without suspend recreates it")
		s.wantOmits(said, "is lost")

		_, err := s.apply()
		s.must(err)
		s.compare(true, s.live(serverRecord) == nil)

		s.must(s.destroyWithoutRecord())
		s.compare(true, s.live("ConfigMap/app") == nil && s.live("Job.batch/check") == nil)
	})
	t.Run("and is resumed", func(t *testing.T) {
		s := suspendedCreate(t, keptLogin)
		password := s.serverPassword()
		s.component.Suspend = false
		s.template(keptLogin)
		s.unannounced = []string{s.place("Secret/NAMESPACE/login"), s.place("Job.batch/NAMESPACE/check")}
		s.wantSays(s.planWarnings(), "will delete 1 object of an unfinished run", "Job.batch/NAMESPACE/check")
		s.mustApply()
		s.compare(password, s.serverPassword())
	})
	t.Run("but not its objects", func(t *testing.T) {
		s := suspendedCreate(t, releasedMaps("app"))
		s.loseObjects("Job.batch/check", "ConfigMap/app")
		s.create(releasedMaps("app")) // Somebody else has the name now.
		s.refresh()
		s.compare(true, s.prior == nil)
	})
}

func TestAForbiddenKindThatWasNeverAppliedCountsAsAbsent(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("app"))
	s.engine = s.asNamespaceAdmin("blue")
	s.mustApply()
	s.prior.Private.Inventory = append(s.prior.Private.Inventory, record.PrivateItem{
		Key:    "ClusterRole.rbac.authorization.k8s.io/reader",
		ID:     "ClusterRole.rbac.authorization.k8s.io/reader",
		Traits: record.Traits{APIVersion: "rbac.authorization.k8s.io/v1"},
	})

	s.loseObjects(serverRecord, "ConfigMap/app")
	s.refresh()
	s.compare(true, s.prior == nil)
}

func TestAFailedUpdateWithoutTheRecordForgetsNoObject(t *testing.T) {
	t.Parallel()
	for name, makePlan := range map[string]func(*story) *plan.Plan{
		"after a refresh":     (*story).mustPlan,
		"with -refresh=false": (*story).planWithoutRefresh,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := generatedLogin + workload("Deployment", "web", "")
			s := newRig(t).chartStory("c", server)
			s.mustApply()
			password := s.serverPassword()
			s.remove(serverRecord)

			changed := strings.Replace(server, "app:1", "app:2", 1)
			s.template(changed + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
			_, err := s.applyApproved(t.Context(), makePlan(s))
			s.wantError(err, "pre-upgrade hook")

			s.template(changed + hookJob("migrate", "pre-upgrade", ""))
			details := s.plannedDetails()
			s.wantSays(details, `"registry.example/app:1" -> "registry.example/app:2"`)
			s.wantOmits(details, "Secret/")
			s.mustApply()
			s.compare(password, s.serverPassword())
		})
	}
}

func TestASuspendedCreateWithoutTheRecordKeepsThePassword(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", generatedLogin)
	s.mustApply()
	password := s.serverPassword()
	s.remove(serverRecord)
	s.prior = nil

	for _, suspend := range []bool{true, false} {
		s.component.Suspend = suspend
		_, err := s.apply()
		s.must(err)
	}
	s.compare(password, s.serverPassword())
}
