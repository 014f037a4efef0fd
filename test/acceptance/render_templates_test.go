package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// templatedSource has one template, and files that only look like templates.
const templatedSource = `
-- manifests/.component-config.yaml --
templateSuffix: .tpl
values: {greeting: from-the-config, size: 21600000, big: 9007199254740993}
-- manifests/kustomization.yaml --
resources: [app.yaml, rule.yaml, widgets.yaml]
configMapGenerator:
- name: script
  files: [run.sh]
  options: {disableNameSuffixHash: true}
-- manifests/run.sh --
#!/bin/sh
echo "$$ ${NAME} ${X:-y} {{ .Field }}"
-- manifests/rule.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: rule}
data: {alert: "{{ $labels.pod }} is down"}
-- manifests/widgets.yaml --` + widgetCRD + `
-- manifests/app.yaml.tpl --
apiVersion: v1
kind: ConfigMap
metadata: {name: app}
data:
  greeting: {{ .greeting | quote }}
  size: {{ .size | quote }}
  big: {{ .big | quote }}
  known: {{ (lookup "v1" "ConfigMap" namespace "given").data.key | quote }}
  where: {{ printf "%s/%s" namespace name | quote }}
  component: {{ printf "%s/%s" component.Namespace component.Name | quote }}
`

// Only what is marked as a template is evaluated, everything else reaches the cluster byte for
// byte; what is not defined is an error that names file and line.
func TestAccComponentTemplates(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "b46")
	s.makeNamespace()
	s.create(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "given"},
		"data": map[string]any{"key": "looked-up"}})
	s.files(templatedSource)
	s.component(`values = { greeting = "hello" }`)
	s.apply()
	script, err := os.ReadFile(filepath.Join(s.path, "manifests", "run.sh"))
	if err != nil {
		t.Fatal(err)
	}
	for field, want := range map[string]string{
		"ConfigMap/NAMESPACE/script data run.sh": string(script),
		"ConfigMap/NAMESPACE/rule data alert":    "{{ $labels.pod }} is down",
		"ConfigMap/NAMESPACE/app data greeting":  "hello",
		"ConfigMap/NAMESPACE/app data size":      "21600000",
		"ConfigMap/NAMESPACE/app data big":       "9007199254740993",
		"ConfigMap/NAMESPACE/app data known":     "looked-up",
		"ConfigMap/NAMESPACE/app data where":     s.namespace + "/web",
		"ConfigMap/NAMESPACE/app data component": s.namespace + "/web",
	} {
		parts := strings.Fields(field)
		if got := s.field(parts[0], parts[1:]...); got != want {
			t.Errorf("%s is %v, want %q", field, got, want)
		}
	}
	s.expectNoWrites()

	// What a template looks up is looked up again at each plan.
	s.component()
	s.apply()
	s.set("ConfigMap/NAMESPACE/given", "another", "data", "key")
	s.expectSays(s.plan("-out=saved.tfplan"), ".data.known: changes, but the text is hidden")
	s.set("ConfigMap/NAMESPACE/given", "a third one", "data", "key")
	s.expectSays(s.terraform(failure, "apply", "-no-color", "-input=false", "saved.tfplan"), "inconsistent final plan")

	// The same holds for a component with an input.
	s.component(`values = { greeting = "hello" }`)
	s.expectOmits(s.plan("-out=saved.tfplan"), "a third one")
	s.set("ConfigMap/NAMESPACE/given", "a fourth one", "data", "key")
	s.expectSays(s.terraform(failure, "apply", "-no-color", "-input=false", "saved.tfplan"), "inconsistent final plan")
	s.apply()

	// What is not defined is an error, all of them together, with file and line.
	s.replace("manifests/app.yaml.tpl", "{{ .greeting | quote }}", "{{ .greting }}\n  other: {{ .size.what }}")
	said := s.refused()
	s.golden("template-errors", said)
	s.expectOmits(said, "<no value>")
	s.replace("manifests/app.yaml.tpl", "{{ .greting }}\n  other: {{ .size.what }}", "{{ .greeting | quote }}")

	// A secret value is masked wherever a template uses it.
	s.component(`sensitive_values = yamlencode({ greeting = "hidden-greeting" })`)
	said = s.plan()
	s.expectSays(said, `(sensitive) -> (sensitive, v1)`)
	s.expectNoLeak("the plan", said, "hidden-greeting")
	s.apply()

	// A random value is generated once.
	s.component(`values = { greeting = "hello" }`)
	s.replace("manifests/app.yaml.tpl", "{{ .greeting | quote }}", "{{ randAlphaNum 8 | quote }}")
	s.apply()
	value := s.field("ConfigMap/NAMESPACE/app", "data")
	s.component(`values = { greeting = "hello" }`, `ready_timeout = "9m"`)
	s.apply()
	if diff := cmp.Diff(value, s.field("ConfigMap/NAMESPACE/app", "data")); diff != "" {
		t.Errorf("the value was generated again: %s", diff)
	}
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.expectGone("ConfigMap/NAMESPACE/app", "Secret/NAMESPACE/component.web")
}
