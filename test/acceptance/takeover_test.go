package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"helm.sh/helm/v3/pkg/action"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A Helm release becomes a component: nothing is recreated, no pod is restarted, hooks do not run, and Helm
// knows nothing of it afterwards.
func TestAccHelmRelease(t *testing.T) {
	testneed.In(t, testneed.Smoke)
	s := newStory(t, "helm")
	s.files(shopChart)
	// Most charts have a checksum of their Secrets, which derives from what is sensitive.
	s.replace("chart/templates/app.yaml", "metadata: {labels: {app: web}}",
		"metadata: {labels: {app: web}, annotations: {checksum/password: {{ .Values.password | sha256sum }}}}")
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"level": "warn", "password": "not-in-any-plan"})
	s.chart(`values = { level = "warn" }`, `sensitive_values = yamlencode({ password = "not-in-any-plan" })`)
	objects, pods := s.uids(shopIDs...), s.pods()

	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	s.expectState(state{Status: "HelmRelease"})
	s.expectNoLeakInFiles("not-in-any-plan")
	s.replace("main.tf", `name      = "web"`, `name      = "front"`)
	s.expectSays(s.refused(), "The component must have the name of the Helm release", "NAMESPACE/web becomes a component")
	s.replace("main.tf", `name      = "front"`, `name      = "web"`)
	said := s.plan()
	s.golden("helm-takeover", said)
	s.expectNoLeak("the plan", said, "not-in-any-plan")
	s.apply()
	s.expectSame(objects)
	s.expectPods(pods)
	s.expectState(state{Status: "Ready"})
	if left := s.releases(); left > 0 {
		t.Errorf("%d records of Helm are left", left)
	}
	if err := s.upgrade(filepath.Join(s.path, "chart"), "web", nil); err == nil ||
		!strings.Contains(err.Error(), "has no deployed releases") {
		t.Errorf("helm upgrade says: %v", err)
	}
	if err := s.uninstall("web"); err == nil || !strings.Contains(err.Error(), "not found") {
		t.Errorf("helm uninstall says: %v", err)
	}
	s.expectSame(objects)
	s.expectSettled()
	s.destroyRelease()
	s.expectGone(shopIDs[:6]...)
	s.expectExists("CustomResourceDefinition.apiextensions.k8s.io/coupons.GROUP")
}

// What differs from the release is what the plan shows, and what the apply changes: values, an object that is no
// more in the chart, and what somebody has changed by hand.
func TestAccHelmReleaseChanged(t *testing.T) {
	s := newStory(t, "helmchanged")
	s.files(shopChart)
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	s.set("ConfigMap/NAMESPACE/settings", "debug", "data", "LOG_LEVEL")
	s.removeFile("chart/charts")
	s.chart("values = { password = \"second-text\" }")
	s.file("import.tf", "import {\n  to = component.web\n  id = \"helm:NAMESPACE/web\"\n}\n")
	objects := s.uids(shopIDs[:4]...)
	s.golden("helm-takeover-changed", s.plan())
	s.apply()
	s.expectSame(objects)
	s.expectGone("ConfigMap/NAMESPACE/cache")
	if level := s.field("ConfigMap/NAMESPACE/settings", "data", "LOG_LEVEL"); level != "info" {
		t.Errorf("LOG_LEVEL is %v", level)
	}
	s.expectSettled()
	s.destroyRelease()
}

// Helm does not know which values are sensitive. Masking them changes nothing and runs no hook, even in a
// text that plans fold.
func TestAccHelmReleaseWithSensitiveValues(t *testing.T) {
	s := newStory(t, "helmmasked")
	s.files(`
-- chart/Chart.yaml --
{apiVersion: v2, name: masked, version: 1.0.0}
-- chart/templates/settings.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {short: "{{ .Values.licence }}", long: "{{ repeat 9000 "#" }} {{ .Values.licence }}"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: licence}, stringData: {key: "{{ .Values.licence }}"}}
-- chart/templates/migrate.yaml --
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:1", args: ["{{ .Values.licence }}\n\e[0m"]}]}}}
`)
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"licence": "Hidden-42"})
	s.chart(`sensitive_values = jsonencode({ licence = "Hidden-42" })`)
	s.file("import.tf", "import {\n  to = component.web\n  id = \"helm:NAMESPACE/web\"\n}\n")
	hook := s.uids("Job.batch/NAMESPACE/migrate")
	s.expectOmits(s.apply(), "Hidden-42", "pre-upgrade hook")
	s.expectSame(hook)
	if revision := s.web().Revision; revision != 1 {
		t.Errorf("the revision is %d", revision)
	}
}

// A release that failed is taken over as it is. One that is not there, or was uninstalled, is not.
func TestAccHelmReleaseFailed(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "helmfailed")
	s.files(shopChart)
	chart := filepath.Join(s.path, "chart")
	s.install(chart, "web", nil)
	s.replace("chart/templates/app.yaml", "metadata: {labels: {app: web}}",
		"metadata: {labels: {app: web}, annotations: {cluster.test/fail: not-ready}}")
	if err := s.upgrade(chart, "web", nil); err == nil {
		t.Fatal("the upgrade does not fail")
	}
	s.replace("chart/templates/app.yaml", ", annotations: {cluster.test/fail: not-ready}", "")
	s.chart()
	said := s.terraform(failure, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/nothing"))
	s.expectSays(said, "There is nothing to import", "The Helm release NAMESPACE/nothing is not installed", "helm:NAMESPACE/web")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	s.expectSays(s.plan(), "Helm has not finished the release")
	objects := s.uids(shopIDs[:4]...)
	s.apply()
	s.expectSame(objects)
	s.destroyRelease()
}

// A release whose Helm was killed is pending for ever, so that Helm itself refuses to go on with it. The component
// does, and runs what may not have run.
func TestAccHelmReleasePending(t *testing.T) {
	s := newStory(t, "helmpending")
	s.files(shopChart)
	s.replace("chart/templates/app.yaml", "metadata: {labels: {app: web}}",
		"metadata: {labels: {app: web}, annotations: {cluster.test/fail: not-ready}}")
	chart := filepath.Join(s.path, "chart")
	s.installHalf(chart, "web", "Deployment.apps/NAMESPACE/web")
	s.replace("chart/templates/app.yaml", ", annotations: {cluster.test/fail: not-ready}", "")
	if err := s.upgrade(chart, "web", nil); err == nil || !strings.Contains(err.Error(), "in progress") {
		t.Errorf("helm upgrade says: %v", err)
	}
	s.chart()
	s.file("import.tf", "import {\n  to = component.web\n  id = \"helm:NAMESPACE/web\"\n}\n")
	s.eventually("the pod exists", func() bool { return s.field("Deployment.apps/NAMESPACE/web", "status", "updatedReplicas") != nil })
	s.golden("helm-takeover-pending", warnings(s.plan()))
	objects := s.uids(shopIDs[:5]...)
	s.apply()
	s.expectSame(objects)
	if left := s.releases(); left > 0 {
		t.Errorf("%d records of Helm are left", left)
	}
	s.expectSettled()
	s.destroyRelease()
}

// The chart of a release can be in a repository. Helm has not recorded in which one: what Terraform writes for such an
// import lacks it, and says so.
func TestAccHelmReleaseOfARepository(t *testing.T) {
	server := chartServer(t, "1.0.0", "1.1.0")
	s := newStory(t, "helmrepository")
	s.option(registryBlock(server.URL, `username = "me"`, fmt.Sprintf("password = %q", repositoryPassword)))
	s.install(filepath.Join(packages(t, "1.0.0"), "page-1.0.0.tgz"), "web", map[string]any{"text": "hi"})
	// Without the argument provider, Terraform 1.16 ignores required_providers here.
	s.file("import.tf", "import {\n  provider = component\n  to = component.web\n  id = \"helm:NAMESPACE/web\"\n}\n")
	said := s.terraform(failure, "plan", "-no-color", "-input=false", "-generate-config-out=main.tf")
	s.replace("import.tf", "  provider = component\n", "")
	s.expectSays(said, `Chart "page" has no repository`)
	generated, err := os.ReadFile(filepath.Join(s.path, "main.tf"))
	if err != nil {
		t.Fatal(err)
	}
	s.file("main.tf", strings.Replace(string(generated), "helm_chart = {", fmt.Sprintf("helm_chart = {\nrepository = %q", server.URL), 1))
	objects := s.uids("ConfigMap/NAMESPACE/page")
	// Unlike Terraform 1.11, Terraform 1.16 does not count a repeated warning.
	neutral := strings.NewReplacer(server.URL, "https://charts.example.com", "(and one more similar warning elsewhere)\n\n", "")
	s.golden("helm-takeover-repository", neutral.Replace(s.plan()))
	s.terraform(0, approved...)
	s.expectSame(objects)
	s.expectSettled()
	s.expectSays(s.refused("-replace=component.web"), "A placeholder in values has no value")
	s.replace("main.tf", `"(Helm value text)"`, `"hi"`)
	s.expectSays(s.apply(), "1 changed")
	if revision := s.web().Revision; revision != 1 {
		t.Errorf("the values that the placeholders stand for begin revision %d", revision)
	}
	s.replace("main.tf", `"1.0.0"`, `"~1"`)
	s.expectSays(s.plan(), `"1.0.0" -> "1.1.0"`)
	s.apply()
	s.expectSame(objects)
	s.destroyRelease()
}

// A release that was imported and never applied is deleted as a component. This one is in a named cluster.
func TestAccHelmReleaseDestroyed(t *testing.T) {
	s := newStory(t, "helmgone")
	s.clusters(clusterBlock("eu", "config_path = \"KUBECONFIG\""))
	s.files(shopChart)
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	s.chart(`cluster = "eu"`)
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:eu:NAMESPACE/web"))
	s.destroyRelease()
	s.expectGone(shopIDs[:6]...)
	if left := s.releases(); left > 0 {
		t.Errorf("%d records of Helm are left", left)
	}
}

// halfTaken is a release whose takeover has failed: the component did not get ready.
func halfTaken(t *testing.T, name string) *story {
	t.Helper()
	s := newStory(t, name)
	s.files(shopChart)
	s.replace("chart/templates/app.yaml", "metadata: {labels: {app: web}}",
		"metadata: {labels: {app: web}, annotations: {cluster.test/fail: never}}")
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	s.replace("chart/templates/app.yaml", "fail: never", "fail: not-ready")
	s.chart(`ready_timeout = "5s"`)
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	s.applyFails()
	s.replace("chart/templates/app.yaml", "fail: not-ready", "fail: never")
	if s.releases() == 0 {
		t.Error("the records of Helm are gone")
	}
	if err := s.upgrade(filepath.Join(s.path, "chart"), "web", nil); err == nil ||
		!strings.Contains(err.Error(), "has no deployed releases") {
		t.Errorf("helm upgrade says: %v", err)
	}
	return s
}

// A takeover that fails in the middle has lost nothing: the records of Helm are there until the component is Ready, and
// Helm deletes nothing.
func TestAccHelmReleaseNotReady(t *testing.T) {
	testneed.Slow(t)
	s := halfTaken(t, "helmstuck")
	objects := s.uids(shopIDs[:5]...)
	if err := s.uninstall("web"); err != nil {
		t.Errorf("helm uninstall says: %v", err)
	}
	s.expectSame(objects)
	s.chart()
	s.apply()
	s.expectSame(objects)
	if left := s.releases(); left > 0 {
		t.Errorf("%d records of Helm are left", left)
	}
	s.expectSettled()
	s.destroyRelease()
}

// Who does not want to go on gives the release back to Helm.
func TestAccHelmReleaseGivenBack(t *testing.T) {
	s := halfTaken(t, "helmback")
	objects := s.uids(shopIDs[:5]...)
	rollback := action.NewRollback(s.helm())
	rollback.Version, rollback.Wait, rollback.Timeout = 1, true, time.Minute
	if err := rollback.Run("web"); err != nil {
		t.Fatalf("helm rollback: %v", err)
	}
	s.file("main.tf", "removed {\n  from = component.web\n  lifecycle {\n    destroy = false\n  }\n}\n")
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	if err := s.upgrade(filepath.Join(s.path, "chart"), "web", nil); err != nil {
		t.Errorf("helm upgrade says: %v", err)
	}
	s.expectSame(objects)
	if err := s.uninstall("web"); err != nil {
		t.Errorf("helm uninstall says: %v", err)
	}
	s.eventually("the objects are gone", func() bool { return !s.exists("Deployment.apps/NAMESPACE/web") })
}

// Objects of a release that Helm still knows are not adopted one by one: Helm would delete them.
func TestAccHelmReleaseIsNotAdoptedInParts(t *testing.T) {
	s := newStory(t, "helmparts")
	s.files(shopChart)
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	s.chart()
	said := s.refused()
	s.expectSays(said, "Objects belong to a Helm release", "add a moved block")
	if problems := strings.Count(said, "Error:"); problems != 1 {
		t.Errorf("the plan has %d errors for one release:\n%s", problems, said)
	}
	s.chart(`adoption_policy = "Always"`)
	s.expectSays(s.plan(), "will be adopted")

	// A release that is uninstalled owns nothing any more.
	if err := s.uninstall("web"); err != nil {
		t.Fatal(err)
	}
	s.chart()
	s.apply()
	s.destroy()
}
