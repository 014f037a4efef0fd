package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// TestAccPlanWithoutRendering checks that state and private state come back from Terraform as the fingerprint expects.
func TestAccPlanWithoutRendering(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := newStory(t, "web")
	s.dir = s.dir.With(session.CheckShortcutsVariable + "=")
	skips := func(exitCode int) bool {
		t.Helper()
		result, err := s.dir.With("TF_LOG_PROVIDER=INFO").Run(s.ctx, "plan", "-no-color", "-input=false", "-detailed-exitcode")
		if err != nil || result.ExitCode != exitCode {
			t.Fatalf("want exit code %d, got %v:\n%v", exitCode, err, result)
		}
		return strings.Contains(result.Stderr, "its fingerprint is unchanged")
	}
	s.file("chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}")
	s.file("chart/templates/secret.yaml", `{{ $found := lookup "v1" "Secret" .Release.Namespace "password" }}
apiVersion: v1
kind: Secret
metadata: {name: password}
data: {password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) $found }}, token: {{ b64enc .Values.token }} }
`)
	s.file("main.tf", `resource "component" "web" {
  name             = "web"
  namespace        = "NAMESPACE"
  source           = { helm_chart = { path = "${path.module}/chart" } }
  sensitive_values = yamlencode({ token = "first-token" })
}`)
	s.apply()
	if !skips(nothingToDo) {
		t.Error("the plan after the create renders")
	}
	s.replace("main.tf", "first-token", "second-token")
	if skips(changes) {
		t.Error("the plan of a change does not render")
	}
	s.apply()
	s.replace("provider.tf", `provider "component" {`, "provider \"component\" {\n  max_concurrent_requests = 7")
	if !skips(nothingToDo) {
		t.Error("the refresh has not renewed the fingerprint for another setting of the provider")
	}
	s.file("chart/templates/more.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: more}}")
	if skips(changes) {
		t.Error("the plan for a new file does not render")
	}
	s.destroy("web")
}
