package acceptance

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// briefly keeps a plan for the documentation, without warnings.
func (s *story) briefly(name, plan string) {
	s.Helper()
	plan, _, _ = strings.Cut(plan, "\nWarning: ")
	s.guide(name, plan)
}

// completes keeps what Terraform prints during an apply, for the recording in the README.
func (s *story) completes(said string) {
	s.Helper()
	said = normalised(strings.ReplaceAll(said, s.suffix, ""))
	s.goldenPage(plansOfTheGuide+"getting-started-apply.txt", said[strings.Index(said, "component.shop: Modifying"):])
}

// TestAccGettingStarted follows the guide "Getting started", whose plans and error come from here.
func TestAccGettingStarted(t *testing.T) {
	// It is not in Versions: its plans show a write-only attribute, which older CLIs do not print.
	testneed.In(t, testneed.Smoke, testneed.CLIs)
	s := newStory(t, "shop")
	if _, err := chartutil.Create("shop", s.path); err != nil { // what helm create does
		t.Fatal(err)
	}
	configuration, err := os.ReadFile("../../examples/getting-started/shop.tf")
	if err != nil {
		t.Fatal(err)
	}
	s.removeFile("provider.tf")
	s.file("main.tf", strings.NewReplacer("~/.kube/config", "KUBECONFIG", `namespace = "shop"`, `namespace = "NAMESPACE"`).
		Replace(string(configuration)))
	s.attributeExcerpt("getting-started-create", s.plan(), "what_changes")
	s.apply()

	s.replace("main.tf", "replicaCount = 2", "replicaCount = 3")
	s.briefly("getting-started-change", s.plan())
	s.apply()

	s.replace("shop/Chart.yaml", `appVersion: "1.16.0"`, `appVersion: "1.17.0"`)
	s.briefly("getting-started-upgrade", s.plan())
	s.completes(s.applyUnsaved("apply"))
	s.expectEmptyPlan()

	// The pods of the test cluster run with any image, unless they say otherwise.
	const wrong = "replicaCount = 3\n    image = { tag = \"1.99\" }\n    podAnnotations = { \"cluster.test/fail\" = \"image-pull\" }"
	s.replace("main.tf", "replicaCount = 3", wrong)
	const impatient = "  pod_failure_timeout = \"5s\"\n"
	s.replace("main.tf", "  values = ", impatient+"  values = ")
	// The duration of the apply differs from run to run.
	said := regexp.MustCompile(`after \d+s`).ReplaceAllString(s.applyFails(), "after 8s")
	s.guide("getting-started-error", said[strings.Index(said, "Error: "):])
	s.replace("main.tf", wrong, "replicaCount = 3")
	s.replace("main.tf", impatient, "")
	s.expectSays(s.apply(),
		"An apply of component NAMESPACE/shop had failed before this run", "Cause: Deployment shop:", "Apply complete!")
	s.destroy("shop")
}
