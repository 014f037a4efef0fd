package acceptance

import (
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

// TestAccReadme runs the first example of the README. It keeps the plan, with which test/docs compares the README.
func TestAccReadme(t *testing.T) {
	w := followReadme(t, "podinfo")
	w.podinfoOfReadme()
	w.apply()

	w.replace("main.tf", "replicaCount = 2", "replicaCount = 3")
	w.attributeExcerpt("readme", w.plan(), "details", "what_changes")
	w.destroy("podinfo")
}

func TestAccReadmeImport(t *testing.T) {
	w := followReadme(t, "imported")
	chart := w.podinfoOfReadme()
	w.install(chart, "podinfo", map[string]any{"replicaCount": 2})
	objects := w.uids("Deployment.apps/NAMESPACE/podinfo", "Service/NAMESPACE/podinfo")
	pods := w.pods()

	w.file("import.tf", w.code("import {"))
	w.replace("import.tf", "helm:podinfo/", "helm:NAMESPACE/")
	w.expectSays(w.apply(), "1 imported", "taken over without a restart")
	w.expectSame(objects)
	w.expectPods(pods)
	if count := w.releases(); count != 0 {
		t.Errorf("Helm still has %d revisions of the release", count)
	}

	w.destroy("podinfo")
}

func TestAccReadmeWaves(t *testing.T) {
	w := followReadme(t, "shop")
	w.webOfReadme()
	w.file("main.tf", w.code(`resource "component" "web"`))

	said := w.apply()
	w.quote("readme-waves", ` *Order:\n( *wave .*\n)+`, said)
	w.expectSays(said, w.code("Order:"))

	migration := w.uids("Job.batch/NAMESPACE/migrate")
	w.replace("web/migrate.yaml", "migrated", "migrated again")
	w.apply()
	w.expectOther(migration)

	w.destroy()
}

func TestAccReadmeBlueprint(t *testing.T) {
	w := followReadme(t, "team")
	w.webOfReadme()
	w.file("main.tf", w.code(`resource "component_blueprint"`))

	w.expectSays(w.apply(), "3 added", w.code("Order:"))
	w.expectExists("Job.batch/NAMESPACE-red/migrate", "Job.batch/NAMESPACE-blue/migrate")

	w.replace("web/app.yaml", "replicas: 1", "replicas: 2")
	w.expectSays(w.apply(), "0 added, 3 changed", ".spec.replicas: 1 -> 2")

	w.destroy()
	w.expectGone("Deployment.apps/NAMESPACE-red/web", "Deployment.apps/NAMESPACE-blue/web")
}

// followReadme begins a story that takes its code from the README. The name begins the namespaces in that code.
func followReadme(t *testing.T, name string) walkthrough {
	t.Helper()
	s := newStory(t, name)
	return walkthrough{story: s, page: s.fileOfRepository("README.md"), name: name}
}

// podinfoOfReadme writes the first example of the README, for a local copy of its repository. It returns the folder
// of the chart.
func (s *story) podinfoOfReadme() string {
	s.Helper()
	chartFolder := filepath.Join(testcorpus.Folder(s.T), "charts", "podinfo", "chart")
	chart, err := loader.Load(chartFolder)
	if err != nil {
		s.Fatal(err)
	}

	repository, url := openRepository(s.T)
	if _, err := chartutil.Save(chart, repository); err != nil {
		s.Fatal(err)
	}
	publish(s.T, repository)

	example := s.fileOfExample("getting-started/podinfo.tf")
	if !strings.Contains(s.fileOfRepository("README.md"), example) {
		s.Errorf("README.md does not show this example:\n%s", example)
	}
	s.file("main.tf", example)
	s.replace("main.tf", "https://stefanprodan.github.io/podinfo", url)
	s.replace("main.tf", `namespace = "podinfo"`, `namespace = "NAMESPACE"`)

	return chartFolder
}

// webOfReadme writes the folder web, with the Job of the README and a Deployment.
func (w walkthrough) webOfReadme() {
	w.Helper()
	w.file("web/migrate.yaml", w.code("kind: Job"))
	w.file("web/app.yaml", `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "registry.k8s.io/pause:3.10"}]
`)
}
