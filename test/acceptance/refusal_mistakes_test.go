package acceptance

import (
	"fmt"
	"strings"
	"testing"
)

// expectOneError fails unless Terraform has printed exactly one error.
func (s *story) expectOneError(said string) {
	s.Helper()
	if strings.Count(said, "Error: ") != 1 {
		s.Errorf("want one error, got:\n%s", said)
	}
}

func TestAccAdvisedRemovalOfUnknownFieldsKeepsThePodsOfARelease(t *testing.T) {
	const web = "Deployment.apps/NAMESPACE/web"
	s := newStory(t, "advice-unknown")
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1", resources: {limits: {memory: 4096Mi}},
  securityContext: {enabled: true, fsGroup: null, readonlyRootFilesystem: true, runAsUser: 7}}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: page, 'a/${b}': 1}, data: {k: v}}`)
	s.helmCLI("helm3", "install web ./chart --create-namespace --disable-openapi-validation")
	s.set(web, map[string]any{"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}, "spec", "template", "metadata", "annotations")
	before := fmt.Sprint(s.field(web, "spec"))
	s.chart()
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))

	said := s.refused()
	s.expectOneError(said)
	s.expectSays(said, ".securityContext.enabled", ".securityContext.fsGroup", "did you mean readOnlyRootFilesystem?", ".metadata.a/${b}")
	s.expectOmits(said, "update-policy")
	s.chart(s.advisedBlock(said, "post_build"))
	s.expectOmits(s.apply(), "will differ", "will restart")
	if after := fmt.Sprint(s.field(web, "spec")); after != before {
		t.Errorf("the takeover has changed the Deployment:\n%s\n%s", before, after)
	}
}

func TestAccEditedReleaseWithAnUnknownFieldShowsOnlyTheEdit(t *testing.T) {
	const web = "Deployment.apps/NAMESPACE/web"
	s := newStory(t, "edited-unknown")
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {priorityClassName: high,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1"}]}}}}`)
	s.helmCLI("helm3", "install web ./chart --create-namespace --disable-openapi-validation")
	s.set(web, []any{map[string]any{"name": "main", "image": "web:hotfix"}}, "spec", "template", "spec", "containers")
	s.chart()
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	s.chart(s.advisedBlock(s.refused(), "post_build"))
	said := s.apply()
	s.expectSays(said, "web:hotfix")
	s.expectOmits(said, "terminationMessage", "imagePullPolicy")
}

func TestAccOneAdvisedBlockRecreatesAllJobs(t *testing.T) {
	s := newStory(t, "advice-jobs")
	s.files(minimalChart)
	s.file("chart/templates/jobs.yaml", `{{ range list "import" "report" }}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: {{ . }} },
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "app:1"}]}}}}
{{ end }}`)
	s.chart()
	s.apply()
	s.replace("chart/templates/jobs.yaml", "app:1", "app:2")
	said := s.refused()
	s.expectOneError(said)
	s.chart(s.advisedBlock(said, "post_build"))
	s.apply()
	for _, name := range []string{"import", "report"} {
		s.expectPrinted("app:2", "Job.batch/NAMESPACE/"+name, "spec", "template")
	}
}
