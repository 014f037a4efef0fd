package engine_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// withFailingPods makes the pods of a Job fail.
func withFailingPods(job string) string {
	return strings.ReplaceAll(job, "template: {spec", "template: {metadata: {annotations: {cluster.test/fail: exit}}, spec")
}

// createdDuring returns the names of the Jobs and ConfigMaps that are created while a function runs.
func (r *rig) createdDuring(do func()) string {
	audit := testcluster.OpenAudit(r.T, r.kubeconfigFile())
	do()
	var names []string
	for _, w := range audit.Writes(r.T, func(w testcluster.Write) bool {
		return w.Namespace == r.namespace && w.UserAgent == cluster.UserAgent
	}) {
		if w.Code == http.StatusCreated && !w.DryRun && (w.Resource == "jobs.batch" || w.Resource == "configmaps") {
			names = append(names, w.Name)
		}
	}
	return strings.Join(names, " ")
}

func TestAnUpgradeContinuesAfterItsLastFinishedHook(t *testing.T) {
	t.Parallel()
	const temporary = ", helm.sh/hook-delete-policy: hook-succeeded"
	first := settings + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: access, annotations: {helm.sh/hook: pre-upgrade" +
		temporary + "}}}" + hookJob("backup", "pre-upgrade", temporary)
	r := newRig(t)
	s := r.chartStory("c", first+hookJob("migrate", "pre-upgrade,post-upgrade", ""))
	succeeds := func() { s.mustApply() }
	r.compare("settings", r.createdDuring(succeeds))

	// Only an input changes. The run dies right after it has started the last hook before the waves.
	s.component.Inputs = map[string]any{"values": "2"}
	details, _ := s.mustPlan().Preview.Details(false)
	r.compare(r.place("pre-upgrade hook: ConfigMap/NAMESPACE/access\npre-upgrade hook: Job.batch/NAMESPACE/backup\n"+
		"pre-upgrade hook: Job.batch/NAMESPACE/migrate\npost-upgrade hook: Job.batch/NAMESPACE/migrate\n"), details)
	r.compare("access backup migrate", r.createdDuring(func() {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		r.wire.ended = cancel
		jobs := 0
		r.wire.refuseAfter(func(q request) bool {
			if q.writes() && strings.Contains(q.path, "/jobs") {
				jobs++
			}
			return jobs == 2 && q.method == http.MethodGet && strings.HasSuffix(q.path, "/jobs")
		})
		_, err := s.execute(ctx, nil)
		r.wantError(err)
	}))
	r.wire.refuseAfter(nil)
	// The plan of the run that died has announced these writes.
	s.unannounced = strings.Fields(r.place("ConfigMap/NAMESPACE/access Job.batch/NAMESPACE/backup Job.batch/NAMESPACE/migrate"))
	r.compare("migrate", r.createdDuring(succeeds))
	s.unannounced = nil

	// A failed hook runs again with the objects that it needs, but without the Jobs before it.
	s.template(first + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
	fails := func() {
		_, err := s.apply()
		r.wantError(err, "The pre-upgrade hook 3 of 3 did not succeed", "exit code 1")
	}
	r.compare("access backup migrate", r.createdDuring(fails))
	r.compare("access migrate", r.createdDuring(fails))

	s.component.SkipHooks = true
	r.compare("", r.createdDuring(succeeds))
	r.mustLive("Job.batch/migrate")
	s.mustDestroy()
	if r.live("Job.batch/migrate") != nil {
		t.Error("the destroy has left the hook behind")
	}
}
