package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The stories share a cluster of their own, because a further Node affects all DaemonSets.
func TestWhenAnApplyWaitsForADegradedDaemonSet(t *testing.T) {
	t.Parallel()
	const agentID = "DaemonSet.apps/agent"
	kubeconfig := testcluster.Start(t)
	agent := withPodSpec(workload("DaemonSet", "agent", ""), "tolerations: [{operator: Exists}], volumes: [{name: v, configMap: {name: used}}]")
	manifests := configMap("used") + agent
	unrelated := manifests + "\n---\n" + configMap("other")
	relabelled := strings.Replace(manifests, "{name: agent}", "{name: agent, labels: {chart: v2}}", 1)
	passes := func(s *story, manifests string) {
		s.write(manifests)
		s.wantSays(text(s.mustApply().Warnings), "is degraded", "DaemonSet.apps/NAMESPACE/agent Available: 1/2")
	}
	waits := func(s *story, manifests string) {
		s.write(manifests)
		s.component.ReadyTimeout = 2 * time.Second
		_, err := s.apply()
		s.wantError(err, "is not ready after", "DaemonSet.apps/NAMESPACE/agent")
	}
	degrades := func(s *story) {
		s.eventually("one of two pods is available", func() bool {
			return s.field(agentID, "status.updatedNumberScheduled") == int64(2) && s.field(agentID, "status.numberAvailable") == int64(1)
		})
	}
	cases := map[string]func(s *story){
		"only its labels change": func(s *story) { passes(s, relabelled) },
		"only a policy changes": func(s *story) {
			s.component.Defaults.Delete = component.DeleteOrphan
			passes(s, manifests)
		},
		"an earlier wave has failed": func(s *story) {
			s.write(relabelled + "\n---\n" + strings.Replace(troubledWorkload("Deployment", "cluster.test/fail: not-ready"),
				"{name: web}", "{name: web, annotations: {terraform-provider-component/apply-order: '-1'}}", 1))
			s.timesOut("Deployment.apps/NAMESPACE/web")
			passes(s, relabelled)
		},
		"a rollback restores its labels": func(s *story) {
			s.component.OnNotReady = component.NotReadyRollsBack
			s.write(relabelled + failingLater)
			result, err := s.apply()
			s.wantError(err, "was rolled back")
			s.compare(component.StatusReady, result.Status)
		},
		"its ConfigMap changes": func(s *story) {
			changed := "{apiVersion: v1, kind: ConfigMap, metadata: {name: used}, data: {a: b}}" + agent
			waits(s, changed)

			// The repeated apply no longer changes the ConfigMap.
			s.component.ReadyTimeout = patience
			passes(s, changed)
		},
		"it has never been ready with its new spec": func(s *story) {
			changed := strings.Replace(manifests, "selector:", "revisionHistoryLimit: 3, selector:", 1)
			waits(s, changed)
			waits(s, changed)
		},
		"the last apply has not waited": func(s *story) {
			s.component.Wait = component.WaitApplied
			_, err := s.apply()
			s.must(err)
			s.component.Wait = component.WaitReady
			waits(s, unrelated)
		},
		"it is taken over from Helm": func(s *story) {
			s.mustDestroy()
			release := helmRelease{s.chartStory("c", manifests), testneed.Program(s.T, "helm3")}
			release.must(release.upgrade())
			degrades(s)
			release.importIt()
			release.timesOut("Available: 1/2")
		},
		"it is adopted": func(s *story) {
			s.component.Defaults.Delete = component.DeleteOrphan
			s.mustApply()
			s.write(configMap("used"))
			s.mustApply()
			waits(s, manifests)
		},
	}
	stories := map[string]*story{}
	for name := range cases {
		stories[name] = newRigIn(t, kubeconfig, engine.Options{}).story("c", manifests)
		stories[name].mustApply()
	}
	newRigIn(t, kubeconfig, engine.Options{}).create("{apiVersion: v1, kind: Node, metadata: {name: dead}}")
	for name, s := range stories {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s.T = t
			degrades(s)
			cases[name](s)
		})
	}
}
