package display

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// parsed reads one object.
func parsed(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

// secretOf is a Secret with values as a source gives them.
func secretOf(values map[string]string) *unstructured.Unstructured {
	data := map[string]any{}
	for key, value := range values {
		data[key] = base64.StdEncoding.EncodeToString([]byte(value))
	}
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "s", "namespace": "app"}, "type": "Opaque", "data": data,
	}}
}

const secretKey = "Secret/app/s"

// shown applies a Secret again and again, as plans and applies do, and returns
// what the last plan shows of its data.
func shown(t *testing.T, steps ...map[string]string) map[string]any {
	t.Helper()
	m := Masker{Key: []byte("key")}
	var content map[string]any
	for _, values := range steps {
		text, leaves, err := m.Show(secretKey, &component.Want{Object: secretOf(values)})
		if err != nil {
			t.Fatal(err)
		}
		m.Before = map[string]map[string]record.MaskedValue{secretKey: leaves}
		content = decoded(t, text)
	}
	data, _ := content["data"].(map[string]any)
	return data
}

func decoded(t *testing.T, text string) map[string]any {
	t.Helper()
	var content map[string]any
	if err := yaml.Unmarshal([]byte(text), &content); err != nil {
		t.Fatal(err)
	}
	return content
}

func TestVersionOfAMaskGrowsWhenTheValueChanges(t *testing.T) {
	type data = map[string]string
	for name, c := range map[string]struct {
		steps []data
		want  map[string]any
	}{
		"first": {
			[]data{{"a": "1", "b": "1"}}, map[string]any{"a": "(sensitive, v1)", "b": "(sensitive, v1)"},
		},
		"unchanged": {
			[]data{{"a": "1"}, {"a": "1"}, {"a": "1"}}, map[string]any{"a": "(sensitive, v1)"},
		},
		"one of two changed": {
			[]data{{"a": "1", "b": "1"}, {"a": "2", "b": "1"}}, map[string]any{"a": "(sensitive, v2)", "b": "(sensitive, v1)"},
		},
		"changed twice, and back": {
			[]data{{"a": "1"}, {"a": "2"}, {"a": "1"}}, map[string]any{"a": "(sensitive, v3)"},
		},
		"another key came": {
			[]data{{"a": "1"}, {"a": "1", "b": "1"}}, map[string]any{"a": "(sensitive, v1)", "b": "(sensitive, v1)"},
		},
		"a key went": {
			[]data{{"a": "1", "b": "1"}, {"b": "1"}}, map[string]any{"b": "(sensitive, v1)"},
		},
		"empty": {
			[]data{{"a": ""}, {"a": ""}}, map[string]any{"a": "(sensitive, v1)"},
		},
		"emptied": {
			[]data{{"a": "1"}, {"a": ""}}, map[string]any{"a": "(sensitive, v2)"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, shown(t, c.steps...)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// At a create there is no key yet, and the first version is planned whatever
// was there before.
func TestMasksWithoutAKey(t *testing.T) {
	first, leaves, err := Masker{}.Show(secretKey, &component.Want{Object: secretOf(map[string]string{"a": "1"})})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]record.MaskedValue{"/data/a": {Version: 1}}, leaves); diff != "" {
		t.Error(diff)
	}
	m := Masker{Key: []byte("key"), Before: map[string]map[string]record.MaskedValue{secretKey: leaves}}
	second, _, err := m.Show(secretKey, &component.Want{Object: secretOf(map[string]string{"a": "2"})})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(first, second); diff != "" {
		t.Errorf("a leaf without a hash cannot be known to have changed:\n%s", diff)
	}
}

func TestStateJSON(t *testing.T) {
	long := strings.Repeat("0123456789abcdef", 512)
	for name, c := range map[string]struct {
		manifest string
		want     string
	}{
		"keys are sorted, at every depth": {
			manifest: `{kind: ConfigMap, data: {z: "1", a: "2", M: "3"}, metadata: {namespace: app, name: x, labels: {b: "1", a: "1"}}, apiVersion: v1}`,
			want: `{"apiVersion":"v1","data":{"M":"3","a":"2","z":"1"},"kind":"ConfigMap",` +
				`"metadata":{"labels":{"a":"1","b":"1"},"name":"x","namespace":"app"}}`,
		},
		"markup and line separators stay readable": {
			manifest: "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: '<b>&amp;</b>', u: 'ä ☃'}}",
			want:     `{"apiVersion":"v1","data":{"a":"<b>&amp;</b>","u":"ä ☃"},"kind":"ConfigMap","metadata":{"name":"x"}}`,
		},
		"a string of 8 KiB is shown": {
			manifest: "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: " + long + "}}",
			want:     `{"apiVersion":"v1","data":{"a":"` + long + `"},"kind":"ConfigMap","metadata":{"name":"x"}}`,
		},
		"a longer string is elided": {
			manifest: "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: " + long + "!}}",
			want:     `{"apiVersion":"v1","data":{"a":"(8.0 KiB, sha256:9129558cdb25c464)"},"kind":"ConfigMap","metadata":{"name":"x"}}`,
		},
		"a longer string in a list is elided": {
			manifest: "{apiVersion: example.org/v1, kind: Widget, metadata: {name: x}, spec: {list: [{args: [a, " + long + "!]}]}}",
			want: `{"apiVersion":"example.org/v1","kind":"Widget","metadata":{"name":"x"},` +
				`"spec":{"list":[{"args":["a","(8.0 KiB, sha256:9129558cdb25c464)"]}]}}`,
		},
		"lines that would steer the terminal are elided": {
			manifest: `{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: "x\n\e[2Jy", b: "x\r\ny\r\n"}}`,
			want: `{"apiVersion":"v1","data":{"a":"(0.0 KiB, sha256:c56389045140a53a)","b":"x\r\ny\r\n"},"kind":"ConfigMap",` +
				`"metadata":{"name":"x"}}`,
		},
		"the schemas of a CRD are elided, whatever their size": {
			manifest: `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: x}, ` +
				`spec: {group: g, versions: [{name: v1, schema: {openAPIV3Schema: {type: object}}}, {name: v2}]}}`,
			want: `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"x"},` +
				`"spec":{"group":"g","versions":[{"name":"v1","schema":"(0.0 KiB, sha256:28ec55202b90e6b0)"},{"name":"v2"}]}}`,
		},
		"nulls and empty maps stay": {
			manifest: `{apiVersion: example.org/v1, kind: Widget, metadata: {name: x, annotations: {}, labels: null}, ` +
				`spec: {tls: {}, template: null, list: []}}`,
			want: `{"apiVersion":"example.org/v1","kind":"Widget","metadata":{"annotations":{},"labels":null,"name":"x"},` +
				`"spec":{"list":[],"template":null,"tls":{}}}`,
		},
		"data of another kind named Secret is not secret": {
			manifest: `{apiVersion: example.org/v1, kind: Secret, metadata: {name: x}, data: {a: b}}`,
			want:     `{"apiVersion":"example.org/v1","data":{"a":"b"},"kind":"Secret","metadata":{"name":"x"}}`,
		},
		"a Secret without data": {
			manifest: `{apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/service-account-token}`,
			want:     `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"x"},"type":"kubernetes.io/service-account-token"}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			obj := parsed(t, c.manifest)
			before := obj.DeepCopy()
			got, _, err := Masker{}.Show("x", &component.Want{Object: obj})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
			if diff := cmp.Diff(before.Object, obj.Object); diff != "" {
				t.Errorf("the object that is applied was changed:\n%s", diff)
			}
		})
	}
}

func TestNothingOfASecretIsShown(t *testing.T) {
	long := strings.Repeat("long-secret-value ", 1000)
	text, leaves, err := Masker{Key: []byte("key")}.Show(secretKey, &component.Want{Object: secretOf(map[string]string{
		"password": "S3cr3t-Zq9!", "a.b": "dotted", "with/slash": "slashed", "with~tilde": "tilded", "long": long, "number": "4711",
	})})
	if err != nil {
		t.Fatal(err)
	}
	for _, value := range []string{"S3cr3t-Zq9!", "dotted", "slashed", "tilded", "4711", "long-secret-value"} {
		for _, form := range []string{value, base64.StdEncoding.EncodeToString([]byte(value))[:len(value)]} {
			if strings.Contains(text, form) {
				t.Errorf("the plan shows %q: %s", form, text)
			}
		}
	}
	want := map[string]any{
		"password": "(sensitive, v1)", "a.b": "(sensitive, v1)", "with/slash": "(sensitive, v1)", "with~tilde": "(sensitive, v1)",
		"long": "(sensitive, v1)", "number": "(sensitive, v1)",
	}
	if diff := cmp.Diff(want, decoded(t, text)["data"]); diff != "" {
		t.Error(diff)
	}
	for _, pointer := range []string{"/data/password", "/data/a.b", "/data/with~1slash", "/data/with~0tilde", "/data/long", "/data/number"} {
		if leaves[pointer].Hash == "" {
			t.Errorf("there is no hash for %s: %v", pointer, leaves)
		}
	}
}

func TestPointers(t *testing.T) {
	content := parsed(t, `{a: {b/c: one, d~e: two, f.g: three, "~1": four, "": five}, list: [{x: six}, seven]}`).Object
	for pointer, want := range map[string]any{
		"/a/b~1c": "one", "/a/d~0e": "two", "/a/f.g": "three", "/a/~01": "four", "/a/": "five", "/list/0/x": "six", "/list/1": "seven",
	} {
		if got, ok := jsonvalue.ValueAt(content, pointer); !ok || got != want {
			t.Errorf("jsonvalue.ValueAt(%q) = %v, %v, want %v", pointer, got, ok, want)
		}
		jsonvalue.SetValueAt(content, pointer, "changed")
		if got, _ := jsonvalue.ValueAt(content, pointer); got != "changed" {
			t.Errorf("%q was not set", pointer)
		}
	}
	before := parsed(t, `{a: {b: c}, list: [d]}`).Object
	for _, pointer := range []string{"/x", "/a/x", "/a/b/x", "/list/1", "/list/-1", "/list/x", "/list/0/0"} {
		if got, ok := jsonvalue.ValueAt(before, pointer); ok {
			t.Errorf("jsonvalue.ValueAt(%q) = %v, want nothing", pointer, got)
		}
		jsonvalue.SetValueAt(before, pointer, "new")
	}
	if diff := cmp.Diff(parsed(t, `{a: {b: c}, list: [d]}`).Object, before); diff != "" {
		t.Errorf("a value was set where there is none:\n%s", diff)
	}
}

func TestMaskedLeavesAreFilledFromLive(t *testing.T) {
	obj := secretOf(map[string]string{"a": "1", "b/c": "2", "gone": "3"})
	obj.Object["long"] = strings.Repeat("x", 9000)
	text, _, err := Masker{}.Show(secretKey, &component.Want{Object: obj})
	if err != nil {
		t.Fatal(err)
	}
	live := secretOf(map[string]string{"a": "live", "b/c": "2", "foreign": "4"})
	live.Object["long"] = obj.Object["long"]
	got := fields.FillFromLive(decoded(t, text), live.Object, nil)
	want := secretOf(map[string]string{"a": "live", "b/c": "2"}).Object
	want["long"] = obj.Object["long"]
	want["data"].(map[string]any)["gone"] = "(sensitive, v1)"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestTheNumberOfAMaskFollowsItsItem(t *testing.T) {
	// Each value that begins with "s" is secret.
	podWith := func(items string) *component.Want {
		want := &component.Want{Object: parsed(t, "{apiVersion: v1, kind: Pod, list: ["+items+"]}"), Secrets: map[string]bool{}}
		for at, text := range jsonvalue.Texts(want.Object.Object) {
			if strings.HasPrefix(text, "s") {
				want.Secrets.Add(at.Pointer())
			}
		}
		return want
	}
	const named = "{name: A, value: s1}, {name: B, value: s2}"
	for name, test := range map[string]struct {
		before, after string
		want          []int
	}{
		"a variable comes before them":  {named, "{name: C}, " + named, []int{1, 1}},
		"the last one changes, too":     {named, "{name: C}, {name: A, value: s1}, {name: B, value: s3}", []int{1, 2}},
		"the variables change places":   {named, "{name: B, value: s2}, {name: A, value: s1}", []int{1, 1}},
		"the secrets change places":     {named, "{name: A, value: s2}, {name: B, value: s1}", []int{2, 2}},
		"a new secret comes first":      {named, "{name: C, value: s3}, " + named, []int{1, 1, 1}},
		"one leaves, the other changes": {named, "{name: B, value: s3}", []int{2}},
		"a name occurs twice":           {named, "{name: A, value: s1}, {name: A, value: s1}", []int{1, 2}},
		"a flag comes before args":      {"s1, s2", "-v, s1, s3", []int{1, 2}},
	} {
		m := Masker{Key: []byte("key")}
		text, leaves, _ := m.Show("pod", podWith(test.before))
		m.Applied = map[string]string{"pod": text}
		m.Before = map[string]map[string]record.MaskedValue{"pod": leaves}
		planned, leaves, _ := m.Show("pod", podWith(test.after))
		m.Before["pod"] = leaves
		if retried, _, _ := m.Show("pod", podWith(test.after)); slices.Contains(test.want, 2) && retried != planned {
			t.Errorf("%s: after a failed apply, the plan has %s instead of %s", name, retried, planned)
		}
		var got []int
		for _, pointer := range slices.Sorted(maps.Keys(leaves)) {
			got = append(got, leaves[pointer].Version)
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
