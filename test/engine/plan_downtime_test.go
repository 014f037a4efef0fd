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

func TestAMaskHidesNoDowntime(t *testing.T) {
	t.Parallel()
	const strategy, replicas = "strategy: {type: {{ .Values.secret }} },", "replicas: {{ .Values.secret }},"
	sensitive := func(s *story, value string) { s.component.Sensitive = map[string]any{"secret": value} }
	writeOnly := func(s *story, value string) { s.component.WriteOnly = map[string]any{"secret": value} }
	ignored := func(s *story, value string) {
		sensitive(s, value)
		s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/replicas"}}
	}
	asAWhole := func(s *story, value string) {
		s.component.Values = map[string]any{"secret": value}
		s.component.SensitiveFields = component.FieldPaths{"*": {"/spec/strategy"}}
	}
	for name, test := range map[string]struct {
		kind, spec    string
		pass          func(*story, string)
		before, after string
		down          bool
	}{
		"the strategy Recreate":        {"Deployment", strategy, sensitive, "Recreate", "Recreate", true},
		"a mask of the whole strategy": {"Deployment", strategy, asAWhole, "Recreate", "Recreate", true},
		"a rolling update":             {"Deployment", strategy, sensitive, "RollingUpdate", "RollingUpdate", false},
		"a write-only strategy":        {"Deployment", strategy, writeOnly, "Recreate", "Recreate", false},
		"a single replica":             {"StatefulSet", replicas, sensitive, "1", "1", true},
		"two replicas":                 {"StatefulSet", replicas, sensitive, "2", "2", false},
		"replicas that change":         {"StatefulSet", replicas, sensitive, "0", "1", false},
		"ignored replicas":             {"StatefulSet", replicas, ignored, "1", "1", false},
		"the strategy OnDelete": {
			"StatefulSet", "replicas: 1, updateStrategy: {type: {{ .Values.secret }} },", sensitive, "OnDelete", "OnDelete", false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			manifest := workload(test.kind, "web", test.spec)
			s := newRig(t).chartStory("c", manifest)
			test.pass(s, test.before)
			s.mustApply()
			s.template(strings.Replace(manifest, "app:1", "app:2", 1))
			test.pass(s, test.after)
			said, _ := s.mustPlan().Preview.Overview()
			s.compare(test.down, strings.Contains(said, "Downtime: "+test.kind+" web"))
			s.wantOmits(said, "Downtime: possibly", "Recreate")
		})
	}
}
