package acceptance

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

// TestAccReadme runs the example of the README against a local copy of its repository. It keeps the plan, with which
// test/docs compares the README.
func TestAccReadme(t *testing.T) {
	s := newStory(t, "podinfo")
	chart, err := loader.Load(filepath.Join(testcorpus.Folder(t), "charts", "podinfo", "chart"))
	if err != nil {
		t.Fatal(err)
	}
	folder, url := openRepository(t)
	if _, err := chartutil.Save(chart, folder); err != nil {
		t.Fatal(err)
	}
	publish(t, folder)

	example, err := os.ReadFile("../../examples/getting-started/podinfo.tf")
	if err != nil {
		t.Fatal(err)
	}
	if readme, err := os.ReadFile("../../README.md"); err != nil || !bytes.Contains(readme, example) {
		t.Errorf("README.md does not show this example (%v):\n%s", err, example)
	}
	s.file("main.tf", string(example))
	s.replace("main.tf", "https://stefanprodan.github.io/podinfo", url)
	s.replace("main.tf", `namespace = "podinfo"`, `namespace = "NAMESPACE"`)
	s.apply()
	s.replace("main.tf", "replicaCount = 2", "replicaCount = 3")
	s.guide("readme", s.plan())
	s.destroy("podinfo")
}
