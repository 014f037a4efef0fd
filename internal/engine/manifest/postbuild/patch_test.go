package postbuild

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/kustomize/kyaml/openapi"
)

const web = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop, labels: {app: web, tier: null}, annotations: {team: a}}
spec:
  replicas: 9007199254740993
  template:
    spec:
      containers:
      - {name: web, image: "nginx:1.27", args: ["2024-01-01", "0123", "yes"]}
      - {name: side, image: busybox}
`

const custom = `apiVersion: example.com/v1
kind: Web
metadata: {name: web, namespace: shop}
spec: {list: [{name: a, size: 9223372036854775807}], float: 0.1, on: true}
`

// first gives the second container another image. As with kustomize, what a
// patch has comes first in a list.
func first(deployment, image string) string {
	side := "      - {name: side, image: busybox}\n"
	rest := strings.Replace(deployment, side, "", 1)
	return strings.Replace(rest, "containers:\n", "containers:\n"+strings.Replace(side, "busybox", image, 1), 1)
}

func one(patch string) []Patch { return []Patch{{Patch: patch}} }

func at(target Target, patch string) []Patch { return []Patch{{Patch: patch, Target: &target}} }

func TestStrategicMergePatches(t *testing.T) {
	named := "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\n"
	tests := map[string]outcome{
		"a patch that names its object, lists merged by their keys": {
			objects: web + "---\n" + custom,
			spec:    Spec{Patches: one(named + "spec: {template: {spec: {containers: [{name: side, image: alpine}, {name: new, image: x}]}}}\n")},
			want:    strings.Replace(first(web, "alpine"), "image: alpine}\n", "image: alpine}\n      - {name: new, image: x}\n", 1) + "---\n" + custom,
		},
		"long numbers, dates and words of the patch are exact": {
			objects: web,
			spec:    Spec{Patches: one(named + "spec: {replicas: 9007199254740995, strategy: {a: 2024-01-01, b: on, c: \"007\", d: 9223372036854775807}}\n")},
			want: strings.Replace(web, "replicas: 9007199254740993",
				"replicas: 9007199254740995\n  strategy: {a: \"2024-01-01\", b: \"on\", c: \"007\", d: 9223372036854775807}", 1),
		},
		"a number that does not fit is refused": {
			objects: web, spec: Spec{Patches: one(named + "spec: {replicas: 92233720368547758070}\n")}, want: web,
			errs: []string{"patches[0]: number 92233720368547758070 does not fit into 64 bits: quote it"},
		},
		"custom resources are merged as maps, their lists replaced": {
			objects: custom,
			spec:    Spec{Patches: at(Target{Kind: "Web"}, "apiVersion: v1\nkind: Any\nmetadata: {name: any}\nspec: {list: [{name: b}], float: null}\n")},
			want:    strings.Replace(custom, "{list: [{name: a, size: 9223372036854775807}], float: 0.1, on: true}", "{list: [{name: b}], on: true}", 1),
		},
		"a target is a regular expression for all of a name, and what an object is called stays": {
			objects: web + "---\n" + strings.Replace(web, "name: web, n", "name: web-2, n", 1) + "---\n" + strings.Replace(web, "name: web, n", "name: other, n", 1),
			spec:    Spec{Patches: at(Target{Group: "apps", Version: "v1", Kind: "Deployment", Name: "web(-.*)?", Namespace: "shop"}, "apiVersion: v1\nkind: X\nmetadata: {name: y, namespace: z}\nspec: {replicas: 1}\n")},
			want: strings.Replace(web, "9007199254740993", "1", 1) + "---\n" + strings.Replace(strings.Replace(web, "name: web, n", "name: web-2, n", 1), "9007199254740993", "1", 1) +
				"---\n" + strings.Replace(web, "name: web, n", "name: other, n", 1),
		},
		"a target of labels and annotations": {
			objects: web + "---\n" + custom,
			spec:    Spec{Patches: at(Target{LabelSelector: "app in (web)", AnnotationSelector: "team=a"}, named+"spec: {replicas: 1}\n")},
			want:    strings.Replace(web, "9007199254740993", "1", 1) + "---\n" + custom,
		},
		"an object without a namespace is in default": {
			objects: config("x"),
			spec:    Spec{Patches: at(Target{Namespace: "default"}, "kind: ConfigMap\nmetadata: {name: c}\ndata: {a: why}\n")}, want: config("why"),
		},
		"$patch: delete takes the object out": {
			objects: web + "---\n" + custom, spec: Spec{Patches: one(named + "$patch: delete\n")}, want: custom,
		},
		"so it does with a target": {
			objects: web + "---\n" + custom, spec: Spec{Patches: at(Target{Kind: "Web"}, "$patch: delete\napiVersion: v1\nkind: X\nmetadata: {name: x}\n")}, want: web,
		},
		"several documents, each for its object": {
			objects: web + "---\n" + config("x"),
			spec:    Spec{Patches: one("---\n" + named + "spec: {replicas: 1}\n---\n# nothing\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {a: why}\n")},
			want:    strings.Replace(web, "9007199254740993", "1", 1) + "---\n" + config("why"),
		},
		"several documents for one target are refused": {
			objects: web, spec: Spec{Patches: at(Target{Kind: "Deployment"}, named+"---\n"+named)}, want: web,
			errs: []string{"patches[0]: a patch with a target must be a single document"},
		},
		"a patch for nothing names similar objects": {
			objects: web + "---\n" + custom, want: web + "---\n" + custom,
			spec: Spec{Patches: []Patch{
				{Patch: strings.Replace(named, "name: web", "name: wbe", 1)},
				{Patch: strings.Replace(named, "apps/v1", "apps/v1beta1", 1)},
				{Patch: named, Target: &Target{Kind: "StatefulSet", Name: "web"}},
				{Patch: named, Target: &Target{LabelSelector: "app=none"}},
			}},
			errs: []string{
				`patches[0]: the object Deployment.apps/shop/wbe of version "v1" does not exist (similar objects: Deployment.apps/shop/web)`,
				`patches[1]: the object Deployment.apps/shop/web of version "v1beta1" does not exist (similar objects: Deployment.apps/shop/web)`,
				`patches[2]: no object matches the target kind = "StatefulSet", name = "web" (similar objects: Deployment.apps/shop/web, Web.example.com/shop/web)`,
				`patches[3]: no object matches the target label_selector = "app=none"`,
			},
		},
		"a patch of another form names the object": {
			objects: web + "---\n" + custom, want: custom,
			spec: Spec{Patches: one(named + "spec: [" + secret + "]\n")},
			errs: []string{"Deployment.apps/shop/web, from a.yaml, document 1, line 1: patches[0]: the patch cannot be merged into the object"},
		},
		"patches that cannot be read are counted": {
			objects: web, want: web,
			spec: Spec{Patches: []Patch{
				{Patch: " \n"}, {Patch: "a: [" + secret}, {Patch: secret}, {Patch: "spec: {}\n"}, {Patch: "kind: Deployment\nspec: {a: " + secret + "}\n"},
				{Patch: named, Target: &Target{Name: "("}}, {Patch: named, Target: &Target{LabelSelector: "a=="}}, {Patch: "a: &a [*a]\n"},
			}},
			errs: []string{
				"patches[0]: the patch is empty", "patches[1]: the patch is not valid YAML", "patches[2]: the patch is neither", "patches[3]: kind is missing", "patches[4]: metadata.name is missing",
				"patches[5]: target: error parsing regexp", "patches[6]: ", "patches[7]: the patch is not valid YAML",
			},
		},
	}
	for title, test := range tests {
		t.Run(title, test.check)
	}
}

func TestJSONPatches(t *testing.T) {
	deployments := Target{Kind: "Deployment"}
	tests := map[string]outcome{
		"operations in YAML, long numbers beside and in them are exact": {
			objects: web,
			spec: Spec{Patches: at(deployments, "- {op: add, path: /spec/revisionHistoryLimit, value: 9223372036854775807}\n- op: replace\n  path: /spec/template/spec/containers/1/image\n  value: alpine\n"+
				"- {op: remove, path: /metadata/labels/tier}\n- {op: test, path: /spec/replicas, value: 9007199254740993}\n")},
			want: strings.NewReplacer("replicas: 9007199254740993", "replicas: 9007199254740993\n  revisionHistoryLimit: 9223372036854775807", "busybox", "alpine", ", tier: null", "").Replace(web),
		},
		"operations in JSON, moved and copied": {
			objects: custom,
			spec:    Spec{Patches: at(Target{Kind: "Web"}, `[{"op": "copy", "from": "/spec/list/0", "path": "/spec/list/-"}, {"op": "move", "from": "/spec/float", "path": "/spec/f"}]`)},
			want:    strings.NewReplacer("9223372036854775807}]", "9223372036854775807}, {name: a, size: 9223372036854775807}]", "float", "f").Replace(custom),
		},
		"every object gets its own copy": {
			objects: config("x") + "---\n" + strings.Replace(config("x"), "name: c", "name: d", 1),
			spec:    Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: add, path: /data/b, value: {x: {}}}\n- {op: add, path: /data/b/x/w, value: z}\n")},
			want: config("x\n  b: {x: {w: z}}") + "---\n" +
				strings.Replace(config("x\n  b: {x: {w: z}}"), "name: c", "name: d", 1),
		},
		"what an object is called may not change": {
			objects: config("x") + "---\n" + custom, want: custom,
			spec: Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: replace, path: /metadata/name, value: other}\n")},
			errs: []string{"ConfigMap/c, from a.yaml, document 1, line 1: patches[0]: the patch would turn the object into ConfigMap/other. A patch cannot change"},
		},
		"what is left has to be an object": {
			objects: config("x"), spec: Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: remove, path: /apiVersion}\n")},
			errs: []string{"ConfigMap/c, from a.yaml, document 1, line 1: patches[0]: apiVersion is missing"},
		},
		"an operation that does not apply names its path": {
			objects: config(secret) + "---\n" + web, want: web,
			spec: Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: replace, path: /spec/nope, value: "+secret+"}\n")},
			errs: []string{"ConfigMap/c, from a.yaml, document 1, line 1: patches[0]: replace operation does not apply: doc is missing path: /spec/nope"},
		},
		"the removal of a field that is gone can be deleted": {
			objects: config("x"),
			spec:    Spec{Patches: at(Target{Kind: "ConfigMap"}, "[{op: add, path: /a, value: 1}, {op: remove, path: /a}, {op: remove, path: /b/c}]")},
			errs:    []string{"operation 3 removes /b/c, which the object does not have. If the source no longer has this field, delete this operation"},
		},
		"a test that fails does not quote": {
			objects: config(secret), spec: Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: test, path: /data/a, value: "+secret+"2}\n")},
			errs: []string{"patches[0]: testing value /data/a failed"},
		},
		"operations that cannot be read are counted": {
			objects: web, want: web,
			spec: Spec{Patches: []Patch{
				{Patch: "- {op: remove, path: /a}"}, {Patch: "[]", Target: &deployments}, {Patch: "[1]", Target: &deployments}, {Patch: "[{op: set}]", Target: &deployments},
				{Patch: "[{op: add, path: /a}]", Target: &deployments}, {Patch: "[{op: remove, path: a}]", Target: &deployments}, {Patch: "[{op: move, path: /a}]", Target: &deployments},
				{Patch: "[{op: remove, path: /a}]\n---\n[]", Target: &deployments},
			}},
			errs: []string{
				"patches[0]: a JSON patch requires a target", "patches[1]: the patch has no operations", "patches[2]: operation 1: the operation must be a map", "patches[3]: operation 1: op must be",
				"patches[4]: operation 1: value is missing", `patches[5]: operation 1: path must be a string that begins with "/"`, "patches[6]: operation 1: from is missing", "patches[7]: a JSON patch must be a single document",
			},
		},
		"a target that matches nothing": {
			objects: web, spec: Spec{Patches: at(Target{Kind: "deployment"}, "- {op: remove, path: /a}")}, want: web,
			errs: []string{`patches[0]: no object matches the target kind = "deployment" (similar objects: Deployment.apps/shop/web)`},
		},
	}
	for title, test := range tests {
		t.Run(title, test.check)
	}
}

func TestStepsFollowEachOther(t *testing.T) {
	tests := map[string]outcome{
		"patches see variables replaced, images see patches": {
			objects: strings.Replace(web, "name: web, namespace", "name: \"${NAME}\", namespace", 1),
			spec: Spec{
				Variables: map[string]string{"NAME": "web"},
				Patches: append(at(Target{Name: "web"}, "- {op: replace, path: /spec/template/spec/containers/1/image, value: \"nginx:3\"}"),
					at(Target{Kind: "Deployment"}, "- {op: replace, path: /spec/replicas, value: 2}")...),
				Images: []Image{{Name: "nginx", NewTag: "2"}},
			},
			want: strings.NewReplacer("nginx:1.27", "nginx:2", "busybox", `"nginx:2"`, "9007199254740993", "2").Replace(web),
		},
		"a patch for an object with a problem is not missed": {
			objects: config("${NOPE}"),
			spec:    Spec{Variables: map[string]string{"A": ""}, Patches: at(Target{Kind: "ConfigMap"}, "- {op: remove, path: /x}")},
			errs:    []string{"no value for NOPE"},
		},
		"nor one for an object that has no name yet": {
			objects: strings.Replace(config("x"), "name: c", "name: \"${NOPE}\"", 1),
			spec:    Spec{Variables: map[string]string{"A": ""}, Patches: at(Target{Name: "c"}, "- {op: remove, path: /x}")},
			errs:    []string{"no value for NOPE (in metadata.name)"},
		},
		"what went is not found by later patches": {
			objects: config("x"),
			spec:    Spec{Patches: append(one("$patch: delete\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n"), at(Target{Kind: "ConfigMap"}, "- {op: remove, path: /x}")...)},
			errs:    []string{`patches[1]: no object matches the target kind = "ConfigMap"`},
		},
	}
	for title, test := range tests {
		t.Run(title, test.check)
	}
}

// A kustomization may leave its own schema behind, in which lists of built-in
// kinds are not merged.
func TestSchemasOfKustomizationsDoNotCount(t *testing.T) {
	openapi.ResetOpenAPI()
	if err := openapi.SetSchema(nil, []byte(`{"definitions": {}}`), true); err != nil {
		t.Fatal(err)
	}
	defer openapi.ResetOpenAPI()
	outcome{
		objects: web,
		spec:    Spec{Patches: one("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\nspec: {template: {spec: {containers: [{name: side, image: alpine}]}}}\n")},
		want:    first(web, "alpine"),
	}.check(t)
}

func TestApplyEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, spec := range []Spec{{Variables: map[string]string{"A": "b"}}, {Patches: at(Target{}, "- {op: remove, path: /x}")}} {
		if _, err := Apply(ctx, manifestsOf(t, config("x")), spec, options); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v", err)
		}
	}
}

// Many objects: their order stays, and each is looked at once by each step.
func TestManyObjects(t *testing.T) {
	const count = 5000
	var text strings.Builder
	for i := range count {
		fmt.Fprintf(&text, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c%d}\ndata: {a: \"${A}\", b: x}\n---\n", i)
	}
	in := manifestsOf(t, text.String())
	spec := Spec{
		Variables: map[string]string{"A": "b"},
		Patches: append(at(Target{Name: "c[0-9]+"}, "- {op: replace, path: /data/b, value: why}"),
			at(Target{Name: "c7"}, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: {z: z}\n")...),
		Images: []Image{{Name: "nginx", NewTag: "1"}},
	}
	steps, err := readPatch("patches[0]", spec.Patches[0])
	if err != nil {
		t.Fatal(err)
	}
	changes := 0
	steps[0].change = func(content map[string]any) (map[string]any, error) { changes++; return content, nil }
	items, _, err := substituteAll(t.Context(), in, spec, options)
	if err != nil {
		t.Fatal(err)
	}
	if problems := steps[0].apply(items); len(problems) > 0 || changes != count {
		t.Errorf("%d changes for %d objects: %v", changes, count, problems)
	}
	got, err := Apply(t.Context(), in, spec, options)
	if err != nil {
		t.Fatal(err)
	}
	for i, manifest := range got {
		want := map[string]any{"a": "b", "b": "why"}
		if i == 7 {
			want["z"] = "z"
		}
		if diff := cmp.Diff(want, manifest.Object.Object["data"]); diff != "" || manifest.Object.GetName() != fmt.Sprint("c", i) {
			t.Fatalf("object %d is %s, -want +got:\n%s", i, manifest.ID(), diff)
		}
	}
	if len(got) != count {
		t.Errorf("got %d objects", len(got))
	}
}
