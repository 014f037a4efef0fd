package conformance

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOrdersAreCompared(t *testing.T) {
	w := &world{namespace: "ns"}
	got := []string{"ConfigMap/a appears", "Deployment/d appears", "Deployment/d is ready", "Widget/w appears", "ConfigMap/b appears"}
	for name, c := range map[string]struct {
		want []moments
		says string
	}{
		"every moment in its place": {[]moments{{"Deployment/d appears", "ConfigMap/a appears"}, {"Deployment/d is ready"},
			{"ConfigMap/b appears"}}, ""},
		"two the wrong way round": {[]moments{{"Deployment/d appears"}, {"ConfigMap/a appears"}, {"ConfigMap/b appears"}},
			`"ConfigMap/a appears" did not happen`},
		"one that did not happen": {[]moments{{"ConfigMap/a appears", "Deployment/d appears"}, {"ConfigMap/b appears"},
			{"ConfigMap/a goes"}}, `"ConfigMap/a goes" did not happen`},
		"one that is left out": {[]moments{{"ConfigMap/a appears"}, {"ConfigMap/b appears"}}, `"Deployment/d appears" was not expected`},
		"nothing at all":       {[]moments{}, `"ConfigMap/b appears" was not expected`},
	} {
		t.Run(name, func(t *testing.T) {
			var text strings.Builder
			for _, problem := range w.compareOrder(c.want, got) {
				text.WriteString(problem.Error())
			}
			if c.says == "" && text.Len() > 0 || !strings.Contains(text.String(), c.says) {
				t.Errorf("want %q, got:\n%s", c.says, text.String())
			}
		})
	}
}

func TestStoriesWithMistakesAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ text, says string }{
		"a key that does not exist":    {"name: a\nsteps: [{do: x, expct: {}}]\n", "expct"},
		"no steps":                     {"name: a\n", "needs a name and steps"},
		"a step that does not say":     {"name: a\nsteps: [{delete: [c]}]\n", "does not say what it does"},
		"nobody looks at the outcome":  {"name: a\nsteps: [{do: x, expect: {components: {c: {}}}}]\n", "component c"},
		"the same key twice in a step": {"name: a\nsteps: [{do: x, do: y}]\n", "do"},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := readStory([]byte(c.text)); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("want an error that says %q, got: %v", c.says, err)
			}
		})
	}
}

func TestOtherCommandsAreRefused(t *testing.T) {
	for _, command := range []string{
		"kubectl -n NAMESPACE annotate cm x a=b", "kubectl get pods", "helm install x", "echo 'x' | kubectl -n NAMESPACE apply -f -",
		"kubectl -n NAMESPACE create configmap x --from-file=a",
		"kubectl -n NAMESPACE create secret x", "kubectl -n NAMESPACE patch cm x --type=json -p '{}'", "kubectl -n NAMESPACE label cm x a=b",
		"kubectl -n NAMESPACE delete cm x --cascade=orphan", "kubectl -n NAMESPACE patch cm x --type=merge",
		"kubectl -n NAMESPACE patch cm x -p '{}'", "kubectl -n NAMESPACE label cm x",
	} {
		if _, err := kubectl(command); err == nil {
			t.Errorf("%s: nobody complains", command)
		}
	}
}

func TestRecordingsWithMistakesAreRefused(t *testing.T) {
	const applied = "- story: a\n  steps: [{do: x, components: {c: {files: {objects.yaml: ''}}}, " +
		"component-operator: {components: {c: {state: Ready, inventory: {}}}, objects: {}}}]\n"
	for name, c := range map[string]struct{ from, to, says string }{
		"a step with a key that does not exist": {"do: x", "do: x, then: y", `"then"`},
		"a component with one":                  {"files: {", "spec: {path: a}, files: {", `"path"`},
		"a state with one":                      {"state: Ready", "state: Ready, since: 1", `"since"`},
		"an object with one":                    {"objects: {}", "objects: {ConfigMap/x: {labels: {}}}", `"labels"`},
		"a uid that is neither":                 {"objects: {}", "objects: {ConfigMap/x: {uid: new}}", "neither same nor changed"},
		"another word for a component":          {"c: {state: Ready, inventory: {}}", "c: missing", `"missing", where only "gone"`},
		"a command":                             {"do: x", "do: x, before: [helm test]", "without kubectl: helm test"},
		"another file":                          {"objects.yaml: ''", "values.yaml: ''", "not just the file objects.yaml"},
		"another word in the order":             {"objects: {}", "objects: {}, order: [CHANGED ConfigMap/x]", "CHANGED ConfigMap/x"},
		"an end that has no counterpart":        {"state: Ready", "state: Error", "the differences do not say how it ends"},
		"a difference of which nobody knows":    {"do: x", "do: x, ours: another", "the differences do not say how: another"},
		"a component of which nothing was seen": {"components: {c: {state: Ready, inventory: {}}}", "components: {}",
			"nobody says how component c ends"},
	} {
		t.Run(name, func(t *testing.T) {
			stories, err := readRecording([]byte(strings.Replace(applied, c.from, c.to, 1)))
			if err == nil {
				_, err = translate(stories, nil)
			}
			if err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("want an error that says %q, got: %v", c.says, err)
			}
		})
	}
	stories, err := readRecording([]byte(applied))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := translate(stories, nil); err != nil {
		t.Errorf("without a mistake: %v", err)
	}
	if _, err := translate(stories, []difference{{step: stepID{"a", 2}}}); err == nil {
		t.Error("a difference at no step: nobody complains")
	}
}

func TestRecordedOrdersKeepWaves(t *testing.T) {
	const recording = `
- story: a
  steps:
  - do: x
    components:
      c:
        files:
          objects.yaml: |
            {apiVersion: v1, kind: ConfigMap, metadata: {name: y}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: b}}
            ---
            {apiVersion: st.example/v1, kind: Widget, metadata: {name: w}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: late, annotations: {terraform-provider-component/apply-order: "1"}}}
    component-operator:
      components: {c: {state: Ready}}
      order: [ADDED ConfigMap/y, ADDED ConfigMap/b, ADDED Widget/w, ADDED ConfigMap/late, DELETED ConfigMap/late, DELETED ConfigMap/b]
`
	recorded, err := readRecording([]byte(recording))
	if err != nil {
		t.Fatal(err)
	}
	stories, err := translate(recorded, nil)
	if err != nil {
		t.Fatal(err)
	}
	want := []moments{
		{"ConfigMap/y appears", "ConfigMap/b appears"}, {"Widget/w appears"}, {"ConfigMap/late appears"},
		{"ConfigMap/late goes", "ConfigMap/b goes"},
	}
	if diff := cmp.Diff(want, stories[0].Steps[0].Expect.Order); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestSpecsAreTranslated(t *testing.T) {
	var spec recordedSpec
	err := strict([]byte(`{"namespace": "n", "values": {"a": 1}, "adoptionPolicy": "Always", "updatePolicy": "Replace", "deletePolicy": "Orphan",
		"missingNamespacesPolicy": "DoNotCreate", "reapplyInterval": "1m", "timeout": "2m", "suspend": true,
		"dependencies": [{"name": "b"}, {"namespace": "n", "name": "d"}], "additionalManagedTypes": [{"group": "*.g", "kind": "*"}]}`), &spec)
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(spec.attributes("m"))
	if err != nil {
		t.Fatal(err)
	}
	var got attributes
	if err := strict(text, &got); err != nil {
		t.Fatal(err)
	}
	want := attributes{
		Manifests: "m", Values: json.RawMessage(`{"a":1}`), TargetNamespace: "n", AdoptionPolicy: "Always", UpdatePolicy: "Replace",
		DeletePolicy:            "Orphan",
		MissingNamespacesPolicy: "DoNotCreate", ReapplyInterval: "1m", ReadyTimeout: "2m", Suspend: true,
		Dependencies: []string{"NAMESPACE/b", "n/d"}, AdditionalManagedTypes: []string{"*.*.g"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
