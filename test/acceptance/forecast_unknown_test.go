package acceptance

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A value that is known only at apply leaves the objects open, and says so.
func TestAccComponentUnknownValue(t *testing.T) {
	s := newStory(t, "unknown")
	s.files(release)
	s.file("chart/templates/data.yaml", disposableClaimManifest("data"))
	s.chart("values = { tag = terraform_data.tag.output, nested = { list = [1, terraform_data.tag.output] } }")
	s.file("tag.tf", `
resource "terraform_data" "tag" {
  input = "7.0"
}
`)
	s.golden("unknown-value", s.plan())
	s.apply()
	if tag := s.field("ConfigMap/NAMESPACE/web-settings", "data", "tag"); tag != "7.0" {
		t.Errorf("the tag is %v", tag)
	}
	s.expectRevision(1)

	// An update of an unknown value.
	s.replace("tag.tf", `"7.0"`, `"8.0"`)
	s.golden("unknown-value-of-an-update", s.plan())
	s.apply()
	s.expectRevision(2)

	// A value that is unknown at plan and turns out to be the same is no revision.
	s.replace("tag.tf", `input = "8.0"`, "input = \"8.0\"\n  triggers_replace = [1]")
	s.apply()
	s.expectRevision(2)
}

// Each input on its own may be unknown at the plan of a create.
func TestAccComponentUnknownInputs(t *testing.T) {
	tests := map[string]string{
		"the path of a chart": `source = { helm_chart = { path = terraform_data.input["chart"].output } }`,
		"a directory":         `source = { directory = terraform_data.input["manifests"].output }`,
		"the content of a file": `source = { files = { "a.yaml" = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: ` +
			`${terraform_data.input["x"].output}}" } }`,
		"the map of files": `source = { files = { (terraform_data.input["a.yaml"].output) = "apiVersion: v1\nkind: ConfigMap\nmetadata: ` +
			`{name: a}\n" } }`,
		"the key of a value": "source = { helm_chart = { path = \"./chart\" } }\n" +
			"  values = { (terraform_data.input[\"tag\"].output) = \"2.0\" }",
		"the values as a whole": "source = { helm_chart = { path = \"./chart\" } }\n" +
			"  values = jsondecode(terraform_data.input[\"{}\"].output)",
		"sensitive values": "source = { helm_chart = { path = \"./chart\" } }\n" +
			"  sensitive_values = yamlencode({ tag = terraform_data.input[\"2.0\"].output })",
		"write-only values": "source = { helm_chart = { path = \"./chart\" } }\n" +
			"  values_wo = { tag = terraform_data.input[\"2.0\"].output }\n  values_wo_revision = 1",
		"what values come from": "source = { helm_chart = { path = \"./chart\" } }\n  values_from {\n    kind = \"Secret\"\n" +
			"    name = terraform_data.input[\"other\"].output\n    optional = true\n  }",
		"a variable of post_build": "source = { directory = \"./manifests\" }\n  post_build {\n" +
			"    substitute = { A = terraform_data.input[\"x\"].output }\n  }",
		"the target namespace": "source = { directory = \"./manifests\" }\n" +
			"  target_namespace = terraform_data.input[\"NAMESPACE-t\"].output",
		"a policy and a timeout": "source = { directory = \"./manifests\" }\n" +
			"  delete_policy = terraform_data.input[\"Delete\"].output\n  ready_timeout = terraform_data.input[\"1m\"].output",
		"the limit of a creation":  "source = { directory = \"./manifests\" }\n  timeouts { create = terraform_data.input[\"5m\"].output }",
		"the name of the resource": "source = { directory = \"./manifests\" }\n  target_name = terraform_data.input[\"other\"].output",
	}
	s := newStory(t, "inputs")
	s.files(minimalChart + `
-- chart/templates/a.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data: {tag: {{ .Values.tag | quote }}}
-- manifests/a.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
`)
	s.file("input.tf", `
resource "terraform_data" "input" {
  for_each = toset(["chart", "manifests", "x", "a.yaml", "tag", "{}", "NAMESPACE-t", "Delete", "1m", "5m", "other", "2.0"])
  input    = each.value == "chart" || each.value == "manifests" ? "./${each.value}" : each.value
}
`)
	// Each has a namespace of its own, for they bring the same object.
	resource := func(sentence string) string { return strings.ReplaceAll(sentence, " ", "_") }
	for i, sentence := range slices.Sorted(maps.Keys(tests)) {
		component := strings.Replace(webComponent(tests[sentence]), `"component" "web"`,
			fmt.Sprintf(`"component" %q`, resource(sentence)), 1)
		s.file(resource(sentence)+".tf",
			strings.Replace(component, `namespace = "NAMESPACE"`, fmt.Sprintf(`namespace = "NAMESPACE-%d"`, i), 1))
	}
	s.plan()
	s.apply()
	states := s.states()
	for sentence := range tests {
		if kept := states["component."+resource(sentence)]; kept.Status != "Ready" || len(kept.Objects) != 1 {
			t.Errorf("%s: the state is %+v", sentence, kept)
		}
	}
}

// Where the cluster is comes to be known at apply. The plan makes do without.
func TestAccComponentUnknownCluster(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	tests := map[string]struct{ kubernetes, golden string }{
		"the path of the kubeconfig": {golden: "unknown-kubeconfig", kubernetes: `config_path = terraform_data.cluster.output.config_path`},
		"host and credentials": {golden: "unknown-host", kubernetes: `host = terraform_data.cluster.output.host
    client_certificate     = terraform_data.cluster.output.certificate
    client_key             = terraform_data.cluster.output.key
    cluster_ca_certificate = terraform_data.cluster.output.ca`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "nocluster")
			s.files(shop)
			s.component()
			s.file("cluster.tf", s.clusterData())
			s.provider(test.kubernetes)
			said := s.plan("-out=saved.tfplan")
			s.golden(test.golden, warnings(said))
			s.expectSays(said, "Deployment.apps/NAMESPACE/web: to add", "+ status = (known after apply)")
			s.expectSays(s.savedEntries(), "Deployment.apps/NAMESPACE/web: (none) -> (known after apply)")
			s.apply()
			s.expectExists("Deployment.apps/NAMESPACE/web")

			// A chart may ask the cluster for what it serves.
			s.files(release)
			s.chart()
			s.apply()
			s.expectExists("Deployment.apps/NAMESPACE/web", "Secret/NAMESPACE/web-password")

			// The cluster is known no more: the component is not lost.
			s.replace("cluster.tf", "input = {", "triggers_replace = [1]\n  input = {")
			s.golden(test.golden+"-again", warnings(s.plan()))
			s.apply()
		})
	}
	t.Run("what needs no cluster is checked all the same", func(t *testing.T) {
		s := newStory(t, "nocluster")
		s.files(`
-- manifests/a.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: NAMESPACE}
data: {other: content}
`)
		s.component()
		s.file("cluster.tf", s.clusterData())
		s.provider(`config_path = terraform_data.cluster.output.config_path`)
		s.expectSays(s.refused(), "only once")
	})
}

// What a variable of the post-build cannot change is known; and so are all objects when only how they
// are handled is not.
func TestAccComponentUnknownVariable(t *testing.T) {
	s := newStory(t, "variable")
	s.files(`
-- manifests/app.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {host: "db.${host}.example", other: "${absent:=text}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: other}, data: {a: "1"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: password}, stringData: {url: "https://${host}"}}
-- data.tf --
resource "terraform_data" "host" {
  input = "one"
}
`)
	revision := func(want int64) {
		t.Helper()
		if got := s.web().Revision; got != want {
			t.Errorf("the revision is %d, want %d", got, want)
		}
	}
	build := `
  post_build {
    substitute = { host = terraform_data.host.output }
  }
`
	s.component(build)
	s.golden("unknown-variable", s.plan())
	s.apply()
	if host := s.field("ConfigMap/NAMESPACE/settings", "data", "host"); host != "db.one.example" {
		t.Errorf("the host is %v", host)
	}
	// The value turns out to be the same.
	s.replace("data.tf", `input = "one"`, "input = \"one\"\n  triggers_replace = 1")
	s.expectSays(s.plan(), "2 objects of component NAMESPACE/web will be known only at apply", "ConfigMap/NAMESPACE/settings",
		"Secret/NAMESPACE/password")
	s.apply()
	revision(1)
	s.replace("data.tf", `input = "one"`, `input = "two"`)
	s.apply()
	revision(2)

	// A variable that decides what there is leaves all open.
	s.replace("manifests/app.yaml", "name: other}", "name: \"other-${host}\"}")
	s.replace("data.tf", `replace = 1`, `replace = 2`)
	// The plan cannot say that one of them exists, so the apply stops before it overwrites a value. The next plan says it.
	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: other-two}, data: {a: theirs}}")[0])
	s.expectSays(s.plan(), "The objects of component NAMESPACE/web are not known yet", "post_build.substitute.host",
		"details = (known after apply)")
	s.expectSays(s.applyFails(), "it stops on purpose", "inconsistent final plan")
	s.expectPrinted("theirs", "ConfigMap/NAMESPACE/other-two", "data", "a")
	s.expectSays(s.apply(), "1 existing object will be adopted by component NAMESPACE/web", "ConfigMap/NAMESPACE/other-two   no owner")
	s.expectExists("ConfigMap/NAMESPACE/other-two")

	s.component(`delete_policy = terraform_data.host.output == "two" ? "Orphan" : "Delete"`, `post_build {
    substitute = { host = "three" }
  }`)
	s.replace("data.tf", `replace = 2`, `replace = 3`)
	s.golden("unknown-policy", s.plan())
	s.apply()
	s.expectExists("ConfigMap/NAMESPACE/other-three")
	revision(4)
}
