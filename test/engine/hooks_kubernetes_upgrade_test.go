package engine_test

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

const (
	printedVersion = "{{ .Capabilities.KubeVersion.Version }}"
	ifUpgraded     = `{{ if semverCompare ">=1.34.0" .Capabilities.KubeVersion.Version }}`
)

// kubectlHook returns a hook whose image has the version of the cluster as its tag.
func kubectlHook(name, events string) string {
	return strings.Replace(hookJob(name, events, ""), "hook:1", "kubectl:"+printedVersion, 1)
}

var chartWithKubectl = valueOf("a") + kubectlHook("crds", "pre-install,pre-upgrade")

// runOnKubernetes begins a new run, in which the API server reports a version.
func (s *story) runOnKubernetes(version string) {
	s.wire.mu.Lock()
	s.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		if req.URL.Path != "/version" {
			return resp, nil
		}
		err := resp.Body.Close()
		resp.Body = io.NopCloser(strings.NewReader(`{"gitVersion": "` + version + `"}`))
		return resp, err
	}
	s.wire.mu.Unlock()
	s.rig.engine = s.newEngine(s.options, nil)
	s.engine = s.rig.engine
}

// upgradedUnder installs a chart on Kubernetes 1.33.4, which then becomes 1.34.0.
func upgradedUnder(t *testing.T, template string) *story {
	s := newRig(t).chartStory("c", template)
	s.runOnKubernetes("v1.33.4")
	s.mustApply()
	s.runOnKubernetes("v1.34.0")
	return s
}

func (s *story) wantImageTag(id, tag string) {
	s.Helper()
	s.wantSays(canonical(s.field(id, "spec.template.spec.containers")), ":"+tag+`"`)
}

func TestANewKubernetesAloneRunsNoHook(t *testing.T) {
	t.Parallel()
	s := upgradedUnder(t, chartWithKubectl+kubectlHook("cleanup", "pre-delete")+ifUpgraded+kubectlHook("new", "post-delete")+"{{ end }}")
	job := s.mustLive("Job.batch/crds").GetUID()
	s.wantNothingToDo()

	s.edit("ConfigMap/app", `{"data": {"v": "edited"}}`)
	s.mustApply()
	s.compare("a", s.field("ConfigMap/app", "data.v"))
	s.compare(true, s.skipsRendering())

	s.runOnKubernetes("v1.34.3")
	s.wantNothingToDo()
	s.switchTo(component.StatusStopped)
	s.switchTo(component.StatusReady)

	s.component.Suspend = true
	_, err := s.apply()
	s.must(err)
	s.component.Suspend = false
	s.mustApply()

	s.remove("Secret/" + record.SecretName("c"))
	s.compare(int64(1), s.mustApply().Revision)
	s.compare(job, s.mustLive("Job.batch/crds").GetUID())
}

func TestWhenHooksSeeANewKubernetes(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		change func(*story)
		tag    string
	}{
		"the source changes":              {func(s *story) { s.setFile("README.md", "new") }, "v1.34.0"},
		"an input changes":                {func(s *story) { s.component.Sensitive = map[string]any{"unused": "a-new-value"} }, "v1.34.0"},
		"the state has no former version": {func(s *story) { s.prior.Private.Capabilities = component.Capabilities{} }, "v1.34.0"},
		"kubernetes_version wins":         {func(s *story) { s.component.KubernetesVersion = "1.35" }, "v1.35"},
		"the component is imported": {func(s *story) {
			imported, err := s.engine.Import(s.Context(), s.identity())
			s.must(err)
			s.prior = &record.Prior{Private: imported}
		}, "v1.34.0"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := upgradedUnder(t, chartWithKubectl)
			test.change(s)
			s.compare(int64(2), s.mustApply().Revision)
			s.wantImageTag("Job.batch/crds", test.tag)

			s.runOnKubernetes("v1.34.3")
			s.wantNothingToDo()
		})
	}
}

func TestATakeoverSeesANewKubernetes(t *testing.T) {
	s := newHelmRelease(t, "helm3", chartWithKubectl)
	s.must(s.upgrade())
	s.importIt()
	s.refresh()
	s.runOnKubernetes("v1.99.0")
	s.takeOver()
	s.wantImageTag("Job.batch/crds", "v1.99.0")
}

func TestTheImageOfASchedulerFollowsTheCluster(t *testing.T) {
	t.Parallel()
	s := upgradedUnder(t, chartWithKubectl+"---\n"+strings.Replace(everydayWeb, "web:1", "kube-scheduler:"+printedVersion, 1))
	s.mustApply()
	s.wantImageTag("Deployment.apps/web", "v1.34.0")
	s.wantImageTag("Job.batch/crds", "v1.34.0")
}

func TestAChartCanRefuseANewKubernetes(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", chartWithKubectl)
	s.setFile("Chart.yaml", `{apiVersion: v2, name: old, version: 1.0.0, kubeVersion: "< 1.34.0-0"}`)
	s.runOnKubernetes("v1.33.4")
	s.mustApply()
	s.runOnKubernetes("v1.34.0")
	_, err := s.plan()
	s.wantError(err, "< 1.34.0-0")
}

func TestARollbackKeepsTheFormerKubernetes(t *testing.T) {
	t.Parallel()
	template := valueOf("a") + kubectlHook("cleanup", "pre-delete")
	s := upgradedUnder(t, template)
	s.component.OnNotReady = component.NotReadyRollsBack
	s.template(template + failingJob)
	result, err := s.apply()
	s.wantError(err, "fails")
	s.compare(true, result.RolledBack)
	s.template(template)
	s.wantNothingToDo()
}

func TestUnfinishedHooksAndDeleteHooksKeepTheFormerKubernetes(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", valueOf("a"))
	s.runOnKubernetes("v1.33.4")
	s.mustApply()
	s.template(valueOf("a") + withFailingPods(kubectlHook("migrate", "post-upgrade")+kubectlHook("cleanup", "pre-delete")))
	_, err := s.apply()
	s.wantError(err, "migrate")
	first := s.mustLive("Job.batch/migrate").GetUID()

	s.runOnKubernetes("v1.34.0")
	_, err = s.apply()
	s.wantError(err, "migrate")
	s.compare(false, first == s.mustLive("Job.batch/migrate").GetUID())
	s.wantImageTag("Job.batch/migrate", "v1.33.4")
	s.wantError(s.destroy(), "cleanup")
	s.wantImageTag("Job.batch/cleanup", "v1.33.4")
}

func TestTheShortcutOutlastsANewKubernetes(t *testing.T) {
	t.Parallel()
	s := upgradedUnder(t, chartWithKubectl+`# {{ lookup "v1" "ConfigMap" "NAMESPACE" "absent" }}`)
	requestsOn := func(version string) []string {
		s.runOnKubernetes(version)
		s.renewFingerprint()
		s.runOnKubernetes(version)
		s.wire.clear()
		s.compare(true, s.skipsRendering())
		// Other tests change which API groups discovery has to ask.
		return slices.Sorted(slices.Values(s.wire.all(func(q request) bool {
			return q.path == "/version" || strings.Contains(q.path, s.namespace+"/")
		})))
	}
	s.compare(requestsOn("v1.33.4"), requestsOn("v1.34.0"))
}

func TestTheShortcutRepeatsTheLookupsForANewKubernetes(t *testing.T) {
	t.Parallel()
	s := upgradedUnder(t, valueOf(ifUpgraded+`{{ if lookup "v1" "ConfigMap" "NAMESPACE" "switch" }}on{{ end }}{{ end }}`)+
		kubectlHook("cleanup", "pre-delete"))
	s.renewFingerprint()
	s.compare(true, s.skipsRendering())
	s.create(configMap("switch"))
	s.anotherRun()
	s.compare(false, s.shortPlan().NothingToDo)
}
