package acceptance

import (
	"os"
	"strings"
	"testing"
)

// The example module follows the guides "Write a module" and "Review plans in pull requests", whose output comes from here.
func TestAccModuleOfTheGuides(t *testing.T) {
	s := newStory(t, "shop")
	s.removeFile("provider.tf")
	if err := os.CopyFS(s.path, os.DirFS(root+"/examples/module")); err != nil {
		t.Fatal(err)
	}
	s.replace("shops.tf", "~/.kube/config", "KUBECONFIG")
	s.replace("shops.tf", `"shop-${each.key}"`, `"NAMESPACE-${each.key}"`)
	s.terraform(0, "get")
	s.terraform(0, approved...)

	s.replace("shops.tf", "{ replicas = 1 }", `{ replicas = 1, image = { tag = "1.29" } }`)
	// The guide drops the lines with backticks that codefile adds, so the report's own fences use tildes.
	report := strings.NewReplacer("-xxxxxx", "", "```", "~~~").Replace(s.report(0))
	s.goldenPage(plansOfTheGuide+"report.md", report)
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")

	s.expectSays(s.terraform(0, "-chdir=modules/shop", "test", "-no-color"), "2 passed, 0 failed")

	for _, file := range []string{"mocks/main.tf", "mocks/defaults.tftest.hcl"} {
		s.file(file, s.fileOfRepository("test/excerpts/"+file))
	}
	s.expectSays(s.terraform(0, "-chdir=mocks", "test", "-no-color"), "1 passed, 0 failed")
}
