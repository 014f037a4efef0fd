package acceptance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestAccAdvisedAdoptionFromAHelmRelease(t *testing.T) {
	s := newStory(t, "advice-adopt")
	const page = "ConfigMap/NAMESPACE/page"
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {k: 'of {{ .Release.Name }}'}}")
	s.helmCLI("helm3", "install former ./chart --create-namespace")
	before := s.uids(page)
	s.chart()
	s.chart(s.advised(s.refused(), "adoption_policy"))
	s.apply()
	s.expectSame(before)
	s.expectPrinted("of web", page, "data", "k")
}

func TestAccAdvisedTakeoverBeforeAReplacement(t *testing.T) {
	s := newStory(t, "advice-replace")
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}}")
	s.helmCLI("helm3", "install web ./chart --create-namespace")
	s.chart()
	s.terraform(0, "import", "component.web", s.place("helm:NAMESPACE/web"))

	said := s.refused("-replace=component.web")
	s.expectSays(said, "apply once without -replace")
	s.expectOmits(said, "terraform import")
	s.apply()
	s.plan("-replace=component.web")
}

func TestAccAdvisedImportOfAReleaseWithoutAName(t *testing.T) {
	s := newStory(t, "advice-nameless")
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}}")
	s.helmRelease()
	s.terraform(0, approved...)
	before := s.uids("ConfigMap/NAMESPACE/page")
	s.replace("terraform.tfstate", "\"name\": \"web\",\n            \"namespace\"", "\"name\": null,\n            \"namespace\"")
	s.chart()
	s.file("moved.tf", "moved {\n  from = helm_release.web\n  to   = component.web\n}\n")
	said := s.refused()
	s.expectSays(unwrapped(said), "The state of the Helm release cannot be read", "Remove the moved block")
	s.removeFile("moved.tf")
	s.terraform(0, append(s.advisedCommand(said, `state rm`), "helm_release.web")...)
	s.terraform(0, "import", "component.web", s.place(strings.Replace(s.quoted(said, `helm:\w+/RELEASE`), "RELEASE", "web", 1)))
	s.apply()
	s.expectSame(before)
}

func TestAccAdvisedHelmCommands(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	served := t.TempDir()
	publish(t, served, "1.0.0")
	server := httptest.NewServer(http.FileServer(http.Dir(served)))
	t.Cleanup(server.Close)
	runHelm := func(s *story, said, pattern string, more ...string) {
		s.Helper()
		s.helmCLI("helm3", strings.Join(append(s.advisedCommand(said, pattern, "URL", server.URL), more...), " "))
		s.dir = s.dir.With("HELM_REPOSITORY_CONFIG=" + filepath.Join(s.path, "home", ".config", "helm", "repositories.yaml"))
	}
	needsPage := func(s *story, repository string) {
		s.file("chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: page, version: 1.0.0, repository: '"+
			repository+"'}]}")
	}
	for name, follow := range map[string]func(*story){
		"a subchart is missing": func(s *story) {
			needsPage(s, server.URL)
			s.chart()
			runHelm(s, s.refused(), `dependency update`, "./chart")
		},
		"the repository of a subchart is unknown": func(s *story) {
			needsPage(s, "@team")
			s.chart("dependency_update = true")
			runHelm(s, s.refused(), `repo add team URL`)
		},
		"the repository of a chart is unknown": func(s *story) {
			s.file("main.tf", webComponent(`source = { helm_chart = { name = "team/page", version = "1.0.0" } }`))
			runHelm(s, s.refused(), `repo add team URL`)
		},
		"the directory is a packaged chart": func(s *story) {
			archive := filepath.Join(served, "page-1.0.0.tgz")
			s.file("main.tf", webComponent(fmt.Sprintf(`source = { directory = %q }`, archive)))
			s.file("main.tf", webComponent(fmt.Sprintf(`source = { %s = { path = %q } }`, s.quoted(s.refused(), `helm_chart`), archive)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "advice-helm")
			follow(s)
			s.apply()
			s.expectExists("ConfigMap/NAMESPACE/page")
		})
	}
}
