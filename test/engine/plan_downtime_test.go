package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestOnlyWorkloadsWithPodsHaveDowntime(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	purged := strings.Replace(workload("Deployment", "setup", ""), "name: setup",
		"name: setup, annotations: {terraform-provider-component/purge-order: '0'}", 1)
	manifests := workload("Deployment", "web", "") + workload("DaemonSet", "agent", "") + purged
	s := r.story("c", manifests)
	s.component.Defaults.Update = component.UpdateRecreate
	s.component.StopDaemonSets = true
	wantDown := func(keys ...string) {
		t.Helper()
		r.compare(overview.Downtime{Sure: keys}, s.mustPlan().Preview.Change().Downtime())
	}
	wantDown()
	s.mustApply()
	s.write(strings.ReplaceAll(manifests, "app:1", "app:2"))
	wantDown(r.place("DaemonSet.apps/NAMESPACE/agent"), r.place("Deployment.apps/NAMESPACE/web"))

	s.write(manifests)
	s.component.Stopped = true
	wantDown()
	s.switchTo(component.StatusStopped)
	s.component.Stopped = false
	wantDown()
}
