package engine_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

const migrationJob = "Job.batch/migrate"

// returnToOlderRecord applies an upgrade, and then restores the record from before it. The upgrade's Jobs stay.
func (s *story) returnToOlderRecord(upgrade func()) {
	s.Helper()
	saved := backup.Take(s.T, s.others.Dynamic(), s.namespace)
	upgrade()
	s.loseObjects(serverRecord)
	// If the older record lacks a hook, the plan lists its Job as created, although the apply recreates it.
	s.unannounced = strings.Fields(s.place("Job.batch/NAMESPACE/prepare Job.batch/NAMESPACE/migrate"))
	saved.Restore(s.T, s.others.Dynamic(), labels.Set{"app.kubernetes.io/managed-by": "terraform-provider-component"})
}

func TestAListedMigrationRunsAfterAnOlderBackup(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+hookJob("migrate", "pre-upgrade", ""))
	s.mustApply()

	// The first change begins a revision. The second one only changes an input.
	for _, values := range []string{"2", "3"} {
		s.component.Inputs = map[string]any{"values": values}
		s.returnToOlderRecord(func() { s.wantApplyCreates("migrate") })
		s.wantSays(s.plannedDetails(), "pre-upgrade hook: Job.batch/NAMESPACE/migrate")
		s.wantApplyCreates("migrate")
	}
}

func TestARevertAfterAnOlderBackupLeavesTheNewerObjects(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings)
	s.mustApply()
	s.template(settings + "---\n" + configMap("newer"))
	s.returnToOlderRecord(func() { s.mustApply() })

	s.template(settings)
	s.wantNothingToDo()
	s.wantOmits(s.planWarnings(), "ConfigMap/NAMESPACE/newer")
	s.mustLive("ConfigMap/newer")
}

func TestAMigrationRunsOnceIfItsAppliesAreKilled(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+hookJob("migrate", "pre-upgrade", ""))
	s.mustApply()
	s.component.Inputs = map[string]any{"values": "2"}
	s.returnToOlderRecord(func() { s.wantApplyCreates("migrate") })

	killAfter := func(last func(request) bool) string {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		defer s.wire.refuseAfter(nil)

		planned := s.mustPlan()
		s.wire.ended = cancel
		s.wire.refuseAfter(last)
		return s.createdDuring(func() {
			_, err := s.execute(ctx, planned.Preview.Planned.Objects)
			s.wantError(err)
		})
	}

	// The record already has the new revision, but the Job is still that from before the restore.
	s.compare("", killAfter(writesTo("secrets/component.c")))
	s.compare(int64(2), s.record().Revision)

	// The migration finishes, and the record does not learn of it.
	createsJob := func(q request) bool { return q.method == http.MethodPost && writesTo("jobs/migrate")(q) }
	s.compare("migrate", killAfter(createsJob))
	s.eventually("the Job has finished", func() bool { return s.field(migrationJob, "status.succeeded") == int64(1) })

	s.wantApplyCreates("")
}

func TestAMigrationRunsAfterAnOlderBackupAndAnExport(t *testing.T) {
	t.Parallel()
	const reader = `
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: reader, annotations: {terraform-provider-component/apply-order: "1"}},
  stringData: {ip: "${ip}"}}`
	hooks := hookJob("prepare", "pre-upgrade", "") + hookJob("migrate", "post-upgrade", "")
	s := newRig(t).chartStory("c", settings+hooks)
	s.mustApply()

	// The apply plans again between its two hooks, when the Service has its address.
	s.template(settings + reader + hooks)
	s.component.Export = map[string]component.Export{
		"ip": {Object: s.place("Service/NAMESPACE/web"), Field: "/spec/clusterIP"},
	}
	upgrade := func() {
		s.compare([]string{"ip"}, s.mustPlan().Preview.Planned.UnknownExports)
		s.compare("prepare migrate", s.createdDuring(func() {
			_, err := s.execute(t.Context(), nil)
			s.must(err)
		}))
		s.wantNothingToDo()
	}
	s.returnToOlderRecord(upgrade)
	s.loseObjects("Service/web", "Secret/reader")
	upgrade()
}

func TestARetryAfterARollbackRepeatsTheHooks(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings)
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()

	orphaned := hookJob("orphaned", "pre-upgrade", ", helm.sh/resource-policy: keep")
	s.template(settings + hookJob("migrate", "pre-upgrade", "") + orphaned + failingLater)
	fails := func() {
		s.compare("migrate orphaned check", s.createdDuring(func() {
			_, err := s.apply()
			s.wantError(err, "was rolled back")
		}))
	}
	fails()
	s.mustLive("Job.batch/orphaned")
	fails()
}

func TestWithoutTheRecordAChangeOfOnlyHooks(t *testing.T) {
	t.Parallel()
	chart := func(image string) string {
		return volumeClaim + strings.Replace(hookJob("migrate", "pre-upgrade", ""), "hook:1", image, 1)
	}
	s := newRig(t).chartStory("c", chart("hook:1"))
	s.mustApply()

	// The revision of the installation has no upgrade hooks, so only the record could show the change.
	s.loseObjects(serverRecord)
	s.template(chart("hook:2"))
	s.wantApplyCreates("")

	s.template(chart("hook:3"))
	s.wantApplyCreates("migrate")

	// After an upgrade, the state shows a changed hook, but no changed input.
	s.loseObjects(serverRecord)
	s.component.Inputs = map[string]any{"values": "2"}
	s.wantApplyCreates("")

	s.loseObjects(serverRecord)
	s.template(chart("hook:4"))
	s.wantApplyCreates("migrate")
}
