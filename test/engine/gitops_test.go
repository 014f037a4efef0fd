package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

const gitOpsTitle = "Annotations of Helm, Argo CD or Flux have no effect"

func (s *story) wantNoGitOpsWarning() {
	s.Helper()
	if said := s.planWarnings(); strings.Contains(said, gitOpsTitle) {
		s.Errorf("the plan says:\n%s", said)
	}
}

func TestOverwritingWhatFluxWritesOnceGetsAWarning(t *testing.T) {
	t.Parallel()
	const seed = `{apiVersion: v1, kind: ConfigMap, data: {token: first},
  metadata: {name: seed, annotations: {kustomize.toolkit.fluxcd.io/ssa: IfNotPresent}}}`
	const advice = "terraform-provider-component/reconcile-policy: once"
	r := newRig(t)
	r.create(seed)
	s := r.story("c", seed)
	s.wantNoGitOpsWarning()
	r.edit("ConfigMap/seed", `{"data": {"token": "rotated"}}`)
	s.engine = r.newEngine(engine.Options{}, nil)
	s.wantSays(s.planWarnings(), gitOpsTitle, "ssa: IfNotPresent   on ConfigMap/NAMESPACE/seed", advice)
	s.write(strings.Replace(seed, "IfNotPresent", "IfNotPresent, "+advice, 1))
	s.wantNoGitOpsWarning()

	s.write(seed)
	s.mustApply()
	r.edit("ConfigMap/seed", `{"data": {"token": "rotated"}}`)
	s.wantSays(s.planWarnings(), gitOpsTitle, "ignore_fields")
	s.component.IgnoreFields = map[string][]string{r.place("ConfigMap/NAMESPACE/seed"): {"/data/token"}}
	s.wantNoGitOpsWarning()
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/seed data.token": "rotated"})
}

func TestAHookOfArgoCDGetsAWarningWithoutACluster(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {argocd.argoproj.io/hook: PostDelete}}}")
	s.engine = engine.Offline(engine.Options{})
	s.wantSays(s.planWarnings(), gitOpsTitle, "hook: PostDelete   on ConfigMap/NAMESPACE/a")
}

func TestHelmHooksWarnOnlyOutsideAChart(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for events, warns := range map[string]bool{
		"pre-delete": true, "post-delete": true, "test": true, "test-success": true, "pre-rollback": true, "post-rollback": true,
		"pre-install": false, "pre-delete, post-upgrade": false,
	} {
		manifests := configMap("other") + "\n---\n" + annotatedMap("a", "helm.sh/hook: '"+events+"'", "v")
		r.chartStory("c", manifests).wantNoGitOpsWarning()
		if s := r.story("c", manifests); warns {
			s.wantSays(s.planWarnings(), gitOpsTitle, "helm.sh/hook: "+events+"   on ConfigMap/NAMESPACE/a")
		} else {
			s.wantNoGitOpsWarning()
		}
	}
}

func TestTheResourcePolicyOfAChartGetsNoWarning(t *testing.T) {
	t.Parallel()
	const keep = "helm.sh/resource-policy: keep"
	s := newRig(t).chartStory("c", annotatedMap("a", keep, "v")+"\n---\n"+
		annotatedMap("b", keep+", terraform-provider-component/delete-policy: orphan-on-apply", "v"))
	s.mustApply()
	s.compare(false, strings.Contains(s.deletionWarnings(), gitOpsTitle))
}
