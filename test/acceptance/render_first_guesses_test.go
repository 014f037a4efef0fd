package acceptance

import (
	"strings"
	"testing"
)

const chartWithAHook = minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: app, annotations: {{ toJson .Values.podAnnotations }} }
data: {tag: "{{ .Values.tag }}"}
-- chart/templates/hook.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: hook, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
-- chart/production.yaml --
tag: production
`

func TestAccAdviceForFirstGuesses(t *testing.T) {
	s := newStory(t, "first-guesses")
	s.files(chartWithAHook + "-- values.yaml --\ntag: mine\n")
	const (
		keys    = `skip_hooks = true; values_files = ["production.yaml"]; set = [{ name = "podAnnotations.a", value = "b" }]`
		ownFile = `values_files = ["${path.module}/values.yaml"]`
		ignored = "values_files does not read your values.yaml"
	)
	source := `source = { helm_chart = { path = "./chart", ` + strings.ReplaceAll(keys, ";", ",") + ` } }`
	expectTag := func(want string) {
		t.Helper()
		if got := s.field("ConfigMap/NAMESPACE/app", "data", "tag"); got != want {
			t.Errorf("the tag is %v, want %s", got, want)
		}
	}

	// Each misplaced key is an error.
	s.file("main.tf", webComponent(source, ownFile))
	refusal := problems(s.refused())
	for _, key := range []string{"skip_hooks", "values_files", "set"} {
		s.expectSays(refusal, "Unknown key source.helm_chart."+key, "Set "+key+" beside source")
	}

	// A file beside the configuration gets a warning, and has no effect.
	s.chart(ownFile)
	said := s.apply()
	s.expectSays(said, ignored)
	expectTag("1.0")
	s.expectExists("ConfigMap/NAMESPACE/hook")

	s.chart(strings.Replace(s.advised(said, "values"), "…", "values.yaml", 1))
	s.expectOmits(s.apply(), ignored)
	expectTag("mine")

	// The keys work beside source.
	s.delete("ConfigMap/NAMESPACE/hook")
	s.chart(strings.Split(keys, "; ")...)
	s.apply()
	expectTag("production")
	s.expectPrinted("b", "ConfigMap/NAMESPACE/app", "metadata", "annotations", "a")
	s.expectGone("ConfigMap/NAMESPACE/hook")

	s.file("main.tf", `data "component_render" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = "./chart" } }
  `+ownFile+"\n}\n")
	s.expectSays(s.terraform(0, "validate", "-no-color"), ignored)
}

// The kubeconfig comes from a resource, as "Connect to clusters" advises for k3s and Talos.
func TestAccGuideSetAndRawKubeconfig(t *testing.T) {
	s := newStory(t, "guide-set")
	s.files(chartWithAHook)
	s.provider(`config_raw = terraform_data.kubeconfig.output`)
	s.file("cluster.tf", `resource "terraform_data" "kubeconfig" { input = sensitive(file("KUBECONFIG")) }`)
	guide := walkthrough{story: s, page: s.fileOfRepository("templates/guides/helm-charts.md.tmpl"), name: "podinfo"}
	s.file("main.tf", strings.Replace(guide.code("set = ["), "/"+s.namespace, "/chart", 1))

	s.apply()
	if got := s.field("ConfigMap/NAMESPACE/app", "metadata", "annotations", "prometheus.io/scrape"); got != "true" {
		t.Errorf("the annotation is %#v", got)
	}
}
