package acceptance

import (
	"encoding/base64"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// channels is a component with every way that a secret can take, each with a value of its own.
const channels = minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: plain}
stringData: {given: of-a-Secret-S3cret, from: {{ .Values.from | quote }}, sensitive: {{ .Values.sensitive | quote }},
  writeonly: {{ .Values.writeonly | quote }}, variable: "${variable}"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: derived, annotations: {example.com/masked: of-a-field-S3cret}}
data:
  from: "x-{{ .Values.from }}-y"
  sensitive: {{ .Values.sensitive | b64enc | quote }}
  writeonly: {{ .Values.writeonly | quote }}
  variable: "${variable}"
  sum: {{ printf "%s%s%s" .Values.from .Values.sensitive .Values.writeonly | sha256sum | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:1",
      args: ["--from={{ .Values.from }}", "--sensitive={{ .Values.sensitive }}", "--writeonly={{ .Values.writeonly }}"]}]}
-- outside.tf --
resource "component" "outside" {
  name      = "outside"
  namespace = "NAMESPACE"
  source    = { files = { "a.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: outside}}" } }
}
`

// No channel leaks a secret, over plan, apply, show, state, record, destroy and the log of Terraform at
// its loudest. Terraform itself keeps sensitive_values in its state, and writes that to its log.
func TestAccComponentNoChannelLeaks(t *testing.T) {
	s := newStory(t, "channels")
	s.makeNamespace()
	token := s.deployer("deployer")
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.files(channels)
	for name, data := range map[string]string{"values": "from: from-a-Secret-S3cret", "variables": "variable-S3cret"} {
		key := map[string]string{"values": "values", "variables": "variable"}[name]
		s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name},
			"data": map[string]any{key: base64.StdEncoding.EncodeToString([]byte(data))}})
	}
	s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "keys"},
		"data": map[string]any{"id.agekey": base64Of(identity.String())}})
	s.seal("chart/templates/sealed.yaml",
		"apiVersion: v1\nkind: Secret\nmetadata: {name: sealed}\nstringData: {sealed: encrypted-S3cret}\n", identity.Recipient())
	configure := func(sensitive, writeonly, revision string) {
		s.chart(`sensitive_values = yamlencode({ sensitive = "`+sensitive+`" })`, `values_wo = { writeonly = "`+writeonly+`" }`,
			`values_wo_revision = `+revision, `
  sensitive_fields = { "ConfigMap/*/derived" = ["/metadata/annotations/example.com~1masked"] }
  values_from {
    kind = "Secret"
    name = "values"
  }
  decryption {
    secret {
      name = "keys"
    }
  }
  post_build {
    substitute_from {
      kind = "Secret"
      name = "variables"
    }
  }
`)
	}
	configure("sensitive-S3cret", "write-only-S3cret", "1")
	s.provider(s.server() + `token = "` + token + `"`)
	s.traced()
	secrets := []string{
		"of-a-Secret-S3cret", "from-a-Secret-S3cret", "sensitive-S3cret", "write-only-S3cret", "variable-S3cret", "of-a-field-S3cret",
		"encrypted-S3cret",
		"changed-S3cret", "rewritten-S3cret", "drifted-S3cret", identity.String(), token,
	}
	quiet := func(where, said string) {
		t.Helper()
		s.expectNoLeak(where, said, secrets...)
	}
	quiet("the plan", s.plan("-out=saved.tfplan"))
	quiet("the saved plan", s.terraform(0, "show", "-no-color", "saved.tfplan"))
	quiet("the apply", s.apply())
	for id, want := range map[string]string{"ConfigMap/NAMESPACE/derived writeonly": "write-only-S3cret",
		"ConfigMap/NAMESPACE/derived variable": "variable-S3cret", "ConfigMap/NAMESPACE/derived from": "x-from-a-Secret-S3cret-y"} {
		object, key, _ := strings.Cut(id, " ")
		if got := s.field(object, "data", key); got != want {
			t.Errorf("%s is %v", id, got)
		}
	}
	s.set("Secret/NAMESPACE/plain", base64Of("drifted-S3cret"), "data", "from")
	s.set("ConfigMap/NAMESPACE/derived", "drifted-S3cret", "data", "sensitive")
	configure("changed-S3cret", "rewritten-S3cret", "2")
	said := s.plan()
	s.golden("channels", said)
	quiet("the plan of a change", said)
	quiet("the apply of a change", s.apply())
	// What the server refuses quotes what it refuses.
	s.replace("chart/templates/app.yaml", `data:
  from: "x-{{ .Values.from }}-y"`, `data:
  from: [{{ .Values.from }}, {{ .Values.sensitive }}, {{ .Values.writeonly }}, "${variable}"]`)
	quiet("a refusal", s.refused())
	s.replace("chart/templates/app.yaml", `[{{ .Values.from }}, {{ .Values.sensitive }}, {{ .Values.writeonly }}, "${variable}"]`, `"x"`)
	quiet("the state", s.terraform(0, "show", "-no-color"))
	quiet("the objects in state", strings.Join(valuesOf(s.web().Objects), "\n"))
	quiet("private state", s.privateState())
	quiet("the record", s.recordText("web"))
	quiet("the destruction", s.destroy("outside"))
	quiet("the log", s.logOf())
}

// A plan of a thousand objects of which two change is a page, not a book.
func TestAccComponentTwoOfAThousand(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "thousand")
	s.file("main.tf", `
locals {
  files = { for i in range(1000) : format("%04d.yaml", i) => yamlencode({
    apiVersion = "v1", kind = "ConfigMap", metadata = { name = format("c-%04d", i) }, data = { n = i == 7 || i == 700 ? var.n : "1",
      other = "same" }
  }) }
}

variable "n" {
  default = "1"
}

resource "component" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { files = local.files }
}
`)
	s.apply()
	said := s.terraform(changes, "plan", "-no-color", "-input=false", "-detailed-exitcode", "-var=n=2")
	s.expectSays(said, `ConfigMap/NAMESPACE/c-0007: .data.n: "1" -> "2"`, `ConfigMap/NAMESPACE/c-0700: .data.n: "1" -> "2"`,
		"# (998 unchanged attributes hidden)")
	if lines := strings.Count(said, "\n"); lines >= 80 {
		t.Errorf("the plan prints %d lines:\n%s", lines, said)
	}
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
}
