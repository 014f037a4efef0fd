package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// platformCharts have two versions each. No pod serves their webhooks, so those that would refuse objects are off.
var platformCharts = map[string]string{
	"aws-load-balancer-controller": "{enableServiceMutatorWebhook: false, ingressClassParams: {create: false}}",
	"cert-manager":                 "{}",
	"external-secrets":             "{}",
	"ingress-nginx":                "{}",
	"redis":                        "{}",
	"traefik":                      "{}",
}

var detailsOfPlan = regexp.MustCompile(`(?s) +\+ details += <<-EOT\n.*?\n +EOT\n`)

// One plan upgrades a whole platform. Its report fits on a screen. Apart from the lines of details that the report
// reads, which are mostly about schemas, the plan is about as long as with helm_release.
func TestAccPlatformUpgradeOfTheCorpus(t *testing.T) {
	testneed.Long(t)
	folder, err := filepath.Abs(testcorpus.Versions(t))
	if err != nil {
		t.Fatal(err)
	}
	upgraded := func(s *story, resource, arguments string) {
		var configuration strings.Builder
		for name, values := range platformCharts {
			chart := filepath.ToSlash(filepath.Join(folder, name))
			fmt.Fprintf(&configuration, "resource %q %q {\nname = %[2]q\nnamespace = %[2]q\nvalues = [file(%q), %q]\n%s\n}\n",
				resource, name, chart+"/values.yaml", values, strings.ReplaceAll(arguments, "CHART", chart+"/${local.version}.tgz"))
		}
		s.succeeds(os.WriteFile(filepath.Join(s.path, "main.tf"), []byte(configuration.String()), 0o600))
		s.file("version.tf", `locals { version = "old" }`)
		s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve", "-parallelism=2")
		s.file("version.tf", `locals { version = "new" }`)
	}
	s := newStory(t, "platform")
	helm := s.another().at(testcluster.Start(t))
	helm.dir = helm.dir.ObservedBy(nil)
	helm.configureHelm("provider.tf")
	upgraded(helm, "helm_release", "chart = \"CHART\"\ncreate_namespace = true\nwait = false")
	ofHelm := helm.plan()

	s = s.at(testcluster.Start(t))
	s.provider(`config_path = "KUBECONFIG"`)
	s.option(`plan_details = "overview"`)
	upgraded(s, "component", "source = { helm_chart = { path = \"CHART\" } }\nwait = \"Applied\"")
	ours, report := s.plan(), s.reportOfPlan("text")
	t.Logf("the plan has %d lines, and that of helm_release %d:\n%s\n%s", strings.Count(ours, "\n"), strings.Count(ofHelm, "\n"), ours, report)

	lines := strings.SplitAfter(report, "\n")
	screen := strings.Join(lines[:min(len(lines), 25)], "")
	s.expectSays(screen, "external-secrets.io/v1beta1 is no longer served")
	for name := range platformCharts {
		s.expectSays(screen, "component."+name)
	}
	s.expectSays(screen, "downtime: StatefulSet redis-master")
	height := strings.Count(detailsOfPlan.ReplaceAllString(ours, ""), "\n") - strings.Count(ours, " Downtime: ")
	if 5*height > 6*strings.Count(ofHelm, "\n") {
		t.Error("even without details and downtime, the plan is more than a fifth longer than that of helm_release")
	}
}
