package display

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestDetails(t *testing.T) {
	t.Parallel()
	type objects = map[string]string
	for name, test := range map[string]struct {
		before, after objects
		unknown       map[string]bool
		manifests     bool
		privacy       diff.Privacy
		want          string
	}{
		"nothing": {before: objects{"A/a": "{x: 1}"}, after: objects{"A/a": "{x: 1}"}},
		"one field takes one line": {
			before: objects{"ConfigMap/shop/settings": "{data: {LOG_LEVEL: info}}"},
			after:  objects{"ConfigMap/shop/settings": "{data: {LOG_LEVEL: debug}}"},
			want: `
ConfigMap/shop/settings: .data.LOG_LEVEL: "info" -> "debug"`,
		},
		"a value changes its type, or becomes null or empty": {
			before: objects{"A/a": `{a: 5, b: "1"}`},
			after:  objects{"A/a": `{a: "5", b: null, c: {}}`},
			want: `
A/a
  .a: 5 -> "5"
  .b: "1" -> null
  .c: (none) -> {}`,
		},
		"several fields": {
			before: objects{"Deployment.apps/shop/web": "{spec: {replicas: 2, containers: [{name: web, image: a, args: [-v, -x]}]}}"},
			after:  objects{"Deployment.apps/shop/web": "{spec: {containers: [{name: web, image: b, args: [-v, -y, -x]}, {name: log, image: c}]}}"},
			want: `
Deployment.apps/shop/web
  .spec.containers[log]: (none) -> {"image":"c","name":"log"}
  .spec.containers[web].args:
      "-v"
    + "-y"
      "-x"
  .spec.containers[web].image: "a" -> "b"
  .spec.replicas: 2 -> (removed)`,
		},
		"lists are compared item by item": {
			before: objects{"A/a": `{rules: [{verbs: [get]}, {verbs: [list]}], command: [sh, "a\nb\nc\nd\n"]}`},
			after:  objects{"A/a": `{rules: [{verbs: [get]}], command: [sh, "a\nb\nc\ne\n"]}`},
			want: `
A/a
  .command:
      b\n
      c\n
    - d\n
    + e\n
      "
  .rules:
      {"verbs":["get"]}
    - {"verbs":["list"]}`,
		},
		"items change places, and a null goes": {
			before: objects{"A/a": `{containers: [{name: a}, {name: b}], template: null}`},
			after:  objects{"A/a": `{containers: [{name: b}, {name: a}]}`},
			want: `
A/a
  .containers:
    + {"name":"b"}
      {"name":"a"}
    - {"name":"b"}
  .template: null -> (removed)`,
		},
		"a long text is compared line by line": {
			before: objects{"A/a": `{data: "1\n2\n3\n4\n5\n6\n7\n8\n"}`}, after: objects{"A/a": `{data: "1\n2\n3\n4\nfive\n6\n7\n8\n"}`},
			want: `
A/a
  .data:
      3
      4
    - 5
    + five
      6
      7`,
		},
		"white space at the end of a line": {
			before: objects{"A/a": `{data: "1\n2"}`}, after: objects{"A/a": `{data: "1\n2\n"}`},
			want: `
A/a: .data: only white space at the ends of lines differs`,
		},
		"a secret, and what would steer a terminal": {
			before: objects{"A/a": `{data: {a: "(sensitive, v1)"}, x: "a"}`},
			after:  objects{"A/a": `{data: {a: "(sensitive, v2)"}, x: "\u009b2J\u202e"}`},
			want: `
A/a
  .data.a: (sensitive, v1) -> (sensitive, v2)
  .x: "a" -> "\u009b2J\u202e"`,
		},
		"version labels take one line for all objects": {
			before: objects{
				"A/a": "{metadata: {labels: {helm.sh/chart: web-1, app.kubernetes.io/version: '1'}}}",
				"A/b": "{metadata: {labels: {helm.sh/chart: web-1}}}",
				"A/c": "{metadata: {labels: {helm.sh/chart: web-1}}, x: 1}",
			},
			after: objects{
				"A/a": "{metadata: {labels: {helm.sh/chart: web-2, app.kubernetes.io/version: '2'}}}",
				"A/b": "{metadata: {labels: {helm.sh/chart: web-2}}}",
				"A/c": "{metadata: {labels: {helm.sh/chart: web-2}}, x: 2}",
			},
			want: `
A/c: .x: 1 -> 2
Version labels of 3 objects: app.kubernetes.io/version "1" -> "2", helm.sh/chart "web-1" -> "web-2"`,
		},
		"a hash in the name": {
			before: objects{"ConfigMap/shop/settings-8mbdf7882g": "{metadata: {name: settings-8mbdf7882g}, data: {a: old}}",
				"ConfigMap/shop/web-old": "{}"},
			after: objects{"ConfigMap/shop/settings-g4kt6mdb2h": "{metadata: {name: settings-g4kt6mdb2h}, data: {a: new}}",
				"ConfigMap/shop/web-new": "{}"},
			want: `
ConfigMap/shop/settings-*: .data.a: "old" -> "new"`,
		},
		"a value becomes sensitive": {
			before: objects{"A/a": `{x: "a\nb\n"}`}, after: objects{"A/a": `{x: "(sensitive, v1)"}`},
			want: "A/a: .x: (sensitive) -> (sensitive, v1)",
		},
		"a secret changes in a list": {
			before: objects{"A/a": `{args: [-p, old]}`}, after: objects{"A/a": `{args: [-p, new]}`},
			privacy: diff.Privacy{Pointers: []string{"/args/1"}},
			want:    "A/a: .args: a sensitive value changes",
		},
		"a new manifest has a secret": {
			after: objects{"A/a": "{a: 9007199254740991, b: x}"}, manifests: true, privacy: diff.Privacy{Pointers: []string{"/b"}},
			want: "A/a\n  a: 9007199254740991\n  b: (sensitive)",
		},
		"without values": {
			before:  objects{"A/a": `{metadata: {labels: {chart: a}}, a: "1\n2", b: 1}`},
			after:   objects{"A/a": `{metadata: {labels: {chart: b}}, a: "1\n3", c: [1, 2]}`},
			privacy: diff.Privacy{NoValues: true},
			want:    "A/a\n  .a: changed\n  .b: removed\n  .c: added\nVersion labels of 1 object: chart changed",
		},
		"new objects have no details": {after: objects{"A/a": "{x: 1}"}},
		"unless the manifests are asked for": {
			after: objects{"A/a": "{x: {b: 1}}", "A/b": "{}"}, unknown: map[string]bool{"A/b": true}, manifests: true,
			want: `
A/a
  x:
    b: 1
A/b: (known after apply)`,
		},
		"an unknown object": {
			before: objects{"A/a": "{x: 1}"}, after: objects{"A/a": "{x: 1}", "A/b": "{}"}, unknown: map[string]bool{"A/a": true, "A/b": true},
			want: `
A/a: (known after apply)`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want := strings.TrimPrefix(test.want, "\n")
			if want != "" {
				want += "\n"
			}
			privacy := func(string) diff.Privacy { return test.privacy }
			change := overview.Change{Before: canonical(t, test.before), After: canonical(t, test.after), Unknown: test.unknown, Privacy: privacy}
			if diff := cmp.Diff(want, Details(change, test.manifests)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// canonical returns manifests as the attribute "objects" has them.
func canonical(t *testing.T, manifests map[string]string) map[string]string {
	t.Helper()
	texts := map[string]string{}
	for key, manifest := range manifests {
		var content any
		if err := yaml.Unmarshal([]byte(manifest), &content); err != nil {
			t.Fatal(err)
		}
		text, err := object.EncodeCanonical(content)
		if err != nil {
			t.Fatal(err)
		}
		texts[key] = text
	}
	return texts
}
