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

func TestDeletingWhatFluxOrArgoCDKeepsGetsAWarning(t *testing.T) {
	t.Parallel()
	const (
		flux = "{apiVersion: v1, kind: ConfigMap, metadata: {name: flux, labels: {kustomize.toolkit.fluxcd.io/prune: disabled}}}"
		argo = "{apiVersion: v1, kind: ConfigMap, metadata: {name: argo, annotations: {argocd.argoproj.io/sync-options: 'A=b,Delete=false'}}}"
	)
	r := newRig(t)
	s := r.story("c", flux+"\n---\n"+argo)
	s.wantNoWarning()
	s.mustApply()
	s.write(argo)
	s.wantSays(s.planWarnings(), gitOpsTitle, "prune: disabled   on ConfigMap/NAMESPACE/flux", "delete-policy: orphan")
	r.annotateAsAdvised("ConfigMap/flux", s.planWarnings())
	s.wantNoGitOpsWarning()
	s.mustApply()

	destroyWarns := func() bool {
		s.refresh()
		_, warnings := s.engine.PlanDelete(t.Context(), s.identity(), *s.prior)
		return strings.Contains(text(warnings), r.place("Delete=false   on ConfigMap/NAMESPACE/argo"))
	}
	r.compare(true, destroyWarns())
	r.annotateAsAdvised("ConfigMap/argo", s.deletionWarnings())
	r.compare(false, destroyWarns())
	s.mustDestroy()
	r.mustLive("ConfigMap/flux")
	r.mustLive("ConfigMap/argo")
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

func TestDeletingWhatHelmKeepsOrFluxIgnoresGetsAWarning(t *testing.T) {
	t.Parallel()
	for tool, annotation := range map[string]string{"Helm": "helm.sh/resource-policy: keep", "Flux": "kustomize.toolkit.fluxcd.io/ssa: Ignore"} {
		t.Run(tool, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", annotatedMap("a", annotation, "v"))
			s.mustApply()
			s.compare(true, strings.Contains(s.deletionWarnings(), annotation))
			s.write(configMap("other"))
			s.wantSays(s.planWarnings(), gitOpsTitle, annotation+"   on ConfigMap/NAMESPACE/a")
			s.annotateAsAdvised("ConfigMap/a", s.planWarnings())
			s.wantNoGitOpsWarning()
			s.mustApply()
			s.mustLive("ConfigMap/a")
		})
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
