package acceptance

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Argo CD has upgraded itself since helm_release installed it. The advice must not lead to a downgrade.
func TestAccMigrateAReleaseThatManagesItself(t *testing.T) {
	withBothProviders(t, func(m *migration) {
		m.connect()
		m.publish("app", "1.0.0")
		m.file("main.tf", `
resource "helm_release" "web" {
  name       = "web"
  namespace  = "NAMESPACE"
  repository = "`+m.repository.URL+`"
  chart      = "app"
  version    = "1.0.0"
  wait       = false

  lifecycle {
    ignore_changes = all
  }
}
`)
		m.install()
		const web = "Deployment.apps/NAMESPACE/web"
		m.patch(web, "argocd-controller", `{"spec": {"template": {"metadata": {"annotations": {"chart": "app-2.0.0"}}}}}`)
		upgraded := m.field(web, "spec")

		cmd := exec.CommandContext(m.ctx, m.built("cmd/component-migrate"), "-write", m.path)
		cmd.Env = append(os.Environ(), "HELM_NAMESPACE="+m.namespace)
		notes, err := cmd.CombinedOutput()
		advice := regexp.MustCompile("With (ignore_changes = all),.* Delete that line.* add `(.+)` to the component").FindSubmatch(notes)
		if advice == nil {
			m.Fatalf("component-migrate gives no advice: %v\n%s", err, notes)
		}
		m.replace("main.tf", string(advice[1]), "")
		m.expectSays(m.migrate(), "Converted 1 of 1")
		m.replace("main.tf", `resource "component" "web" {`, `resource "component" "web" {`+"\n"+string(advice[2]))

		m.terraform(0, approved...)
		m.expectEmptyPlan()
		if diff := cmp.Diff(upgraded, m.field(web, "spec")); diff != "" {
			m.Errorf("the takeover has changed the Deployment (-before +after):\n%s", diff)
		}
	})
}
