package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// nightlyReport is a CronJob that never starts by itself. Its pods need three objects named VERSION.
const nightlyReport = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: VERSION}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: VERSION}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: VERSION, annotations: {` + asksForDeletion + `}},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "0 3 1 1 *", suspend: true, jobTemplate: {spec: {template: ` +
	nightlyPod + `}}}}`

const nightlyPod = `{metadata: {labels: {app: report}, annotations: {cluster.test/fail: unschedulable}},
  spec: {restartPolicy: Never, serviceAccountName: VERSION,
volumes: [{name: v, persistentVolumeClaim: {claimName: VERSION}}], containers: [{name: c, image: app,
  envFrom: [{configMapRef: {name: VERSION}}]}]}}`

func TestPruningAsksThePods(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", "")
	version := func(name string) { s.write(strings.ReplaceAll(nightlyReport, "VERSION", name)) }
	listsPods := func(q request) bool { return strings.HasSuffix(q.path, "/pods") }
	version("a")
	s.mustApply()

	// The pod starts after the plan, which announces the deletion.
	version("b")
	r.wire.clear()
	approved := s.mustPlan().Preview.Planned
	r.compare([]string(nil), r.wire.all(listsPods))
	r.create(fmt.Sprintf(`{apiVersion: batch/v1, kind: Job, metadata: {name: tonight, `+
		`ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: report, uid: %s}]}, spec: {template: %s}}`,
		r.mustLive("CronJob.batch/report").GetUID(), strings.ReplaceAll(nightlyPod, "VERSION", "a")))
	pods := func() int {
		list, err := r.others.List(t.Context(), cluster.PodType, r.namespace, "")
		r.must(err)
		return len(list)
	}
	r.eventually("the Job has a pod", func() bool { return pods() == 1 })
	result, err := s.execute(t.Context(), approved.Objects)
	r.must(err)
	r.compare(approved.Changes, result.Changes)
	r.wantSays(text(result.Warnings), "keeps 3 objects for running pods", "ConfigMap/NAMESPACE/a   needed by pod tonight-")
	unrefreshed, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{})
	r.must(err)
	r.compare(true, unrefreshed.NothingToDo)
	s.wantNothingToDo()

	// No pod needs the second version.
	version("c")
	r.compare("", text(s.mustApply().Warnings))
	r.compare(map[string]string{"a": "kept for running pods (2)", "c": "created (3)"}, s.configs("a", "b", "c"))
	r.mustLive("ServiceAccount/a")
	r.compare(nil, r.field("PersistentVolumeClaim/a", "metadata.deletionTimestamp"))

	job := r.mustLive("Job.batch/tonight")
	r.must(r.others.Delete(t.Context(), r.typeOf(job), r.namespace, job.GetName(), job.GetUID()))
	r.eventually("the pod is gone", func() bool { return pods() == 0 })
	s.wantNothingToDo()
	blind, _ := notice.DataWarning(s.prior, s.component, "example.com")
	r.wantSays(strings.Join(blind.Lines, "\n"), "PersistentVolumeClaim/NAMESPACE/a")
	s.write(strings.ReplaceAll(nightlyReport, "VERSION", "c") + "\n---\n" + configMapX)
	r.wantSays(s.planWarnings(), "deleted with", "PersistentVolumeClaim/NAMESPACE/a")
	s.mustApply()
	for _, kind := range []string{"ConfigMap", "ServiceAccount", "PersistentVolumeClaim"} {
		if r.live(kind+"/a") != nil {
			t.Errorf("%s/a still exists", kind)
		}
	}
}

func TestAPruneWaitsForAJobWithoutAPod(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "")
	version := func(name string) { s.write(strings.ReplaceAll(nightlyReport, "VERSION", name)) }
	version("a")
	s.mustApply()
	// A queue has suspended the Job.
	s.create(fmt.Sprintf("{apiVersion: batch/v1, kind: Job, metadata: {name: tonight%s}, spec: {suspend: true, template: %s}}",
		s.ownedBy("CronJob.batch/report"), strings.ReplaceAll(nightlyPod, "VERSION", "a")))

	version("b")
	s.wantSays(text(s.mustApply().Warnings), "ConfigMap/NAMESPACE/a   needed by Job tonight")

	// A Job that has ended keeps nothing.
	s.edit("Job.batch/tonight", `{"spec": {"suspend": false, "activeDeadlineSeconds": 1}}`)
	s.eventually("the Job has failed", func() bool {
		return strings.Contains(canonical(s.field("Job.batch/tonight", "status.conditions")), `"type":"Failed"`)
	})
	version("c")
	s.mustApply()
	s.compare(true, s.live("ConfigMap/a") == nil)
}
