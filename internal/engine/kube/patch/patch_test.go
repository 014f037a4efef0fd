package patch

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

func parse(t *testing.T, text string) (content map[string]any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &content); err != nil {
		t.Fatal(err)
	}
	return content
}

// write changes an object as the API server would, apart from the managers of unchanged fields.
func write(t *testing.T, live *unstructured.Unstructured, previous *Undo, text string) *Undo {
	t.Helper()
	var next Patch
	if text != "" {
		content := parse(t, text)
		asked, _ := typed.DeducedParseableType.FromUnstructured(content)
		leaves, _ := asked.ToFieldSet()
		next = Patch{Content: content, Fields: FieldsOf(content, leaves.Leaves(), live.Object),
			Merge: func(obj map[string]any) (map[string]any, error) {
				base, _ := typed.DeducedParseableType.FromUnstructured(obj)
				merged, err := base.Merge(asked)
				return merged.AsValue().Unstructured().(map[string]any), err
			}}
	}
	result, err := Change(live, "ours", previous, next)
	if err != nil {
		t.Fatal(err)
	}
	entries, err := result.Managers(result.Object)
	if err != nil {
		t.Fatal(err)
	}
	live.Object = runtime.DeepCopyJSON(result.Object.Object)
	live.SetManagedFields(entries.Entries())
	return result.Undo
}

func TestPatchesAreTakenBack(t *testing.T) {
	const original = "{a: x, map: {b: x}}"
	for name, test := range map[string]struct{ first, second, want string }{
		"a value changes twice":        {"{a: one}", "{a: two}", "{a: two, map: {b: x}}"},
		"a field leaves the patch":     {"{a: one}", "{map: {b: two}}", "{a: x, map: {b: two}}"},
		"a removed field gets a value": {"{a: null}", "{a: two}", "{a: two, map: {b: x}}"},
		"a changed map is removed":     {"{map: {c: one}}", "{map: null}", "{a: x}"},
		"a removed map is changed":     {"{map: null}", "{map: {c: two}}", "{a: x, map: {b: x, c: two}}"},
		"a new map gets other keys":    {"{new: {c: one}}", "{new: {d: two}}", "{a: x, map: {b: x}, new: {d: two}}"},
		"an empty map adds nothing":    {"{map: {}}", "{new: {}}", "{a: x, map: {b: x}, new: {}}"},
	} {
		t.Run(name, func(t *testing.T) {
			live := &unstructured.Unstructured{Object: parse(t, "{apiVersion: v1, metadata: {uid: u}, spec: "+original+"}")}
			undo := write(t, live, write(t, live, nil, "{spec: "+test.first+"}"), "{spec: "+test.second+"}")
			if diff := cmp.Diff(parse(t, test.want), live.Object["spec"]); diff != "" {
				t.Error(diff)
			}
			write(t, live, undo, "")
			if diff := cmp.Diff(parse(t, original), live.Object["spec"]); diff != "" || len(live.GetManagedFields()) > 0 {
				t.Errorf("after the restoration, with the managers %v: %s", live.GetManagedFields(), diff)
			}
		})
	}
}

func TestTheValueOfAResetFieldBecomesTheFormerOne(t *testing.T) {
	live := &unstructured.Unstructured{Object: parse(t, "{apiVersion: v1, metadata: {uid: u}, spec: {a: first}}")}
	undo := write(t, live, nil, "{spec: {a: ours}}")

	// Another tool sets the field, which takes it from the manager of the patch.
	live.Object["spec"] = map[string]any{"a": "second"}
	live.SetManagedFields(nil)

	undo = write(t, live, undo, "{spec: {a: ours}}")
	write(t, live, undo, "")
	if diff := cmp.Diff(parse(t, "{a: second}"), live.Object["spec"]); diff != "" {
		t.Error(diff)
	}
}

func TestThePatchIsReadFromItsObject(t *testing.T) {
	const stored = `{"uid":"u","fields":[{"path":["f:spec","f:size"]}, {"path":["f:spec","f:taken"]}, {"path":["f:spec","f:omitted"]},
{"path":["f:spec","f:map","f:gone"],"removes":true}, {"path":["f:spec","f:back"],"removes":true},
{"path":["f:spec","f:env","k:{\"name\":\"B\"}","f:value"]}]}`
	var undo Undo
	if err := json.Unmarshal([]byte(stored), &undo); err != nil {
		t.Fatal(err)
	}
	live := &unstructured.Unstructured{Object: parse(t, `{apiVersion: v1, kind: K, metadata: {name: x, uid: u, managedFields: [
  {manager: ours, operation: Apply, fieldsV1: {"f:spec": {"f:size": {}, "f:omitted": {}, "f:env": {'k:{"name":"B"}': {"f:value": {}}}}}},
  {manager: theirs, operation: Update, fieldsV1: {"f:spec": {"f:taken": {}, "f:back": {}}}}]},
  spec: {size: big, taken: x, back: x, other: x, env: [{name: A, value: a}, {name: B, value: b, more: x}]}}`)}
	got, err := Applied(live, "ours", &undo)
	want := parse(t,
		`{apiVersion: v1, kind: K, metadata: {name: x}, spec: {size: big, omitted: null, map: {gone: null}, env: [{name: B, value: b}]}}`)
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Error(err, diff)
	}
	live.SetUID("successor")
	if got, err := Applied(live, "ours", &undo); got != nil || err != nil {
		t.Errorf("another object has the patch %v, %v", got, err)
	}
}

func TestOverlap(t *testing.T) {
	for name, test := range map[string]struct {
		own, others string
		want        bool
	}{
		"the same field":               {"/data/a", "/data/a", true},
		"another key":                  {"/data/a", "/data/b", false},
		"a removed map with their key": {"/data", "/data/b", true},
		"a key in their removed map":   {"/data/a", "/data", true},
	} {
		if got := Overlap(fieldpath.NewSet(fields.PathOf(test.own)), fieldpath.NewSet(fields.PathOf(test.others))); got.Empty() == test.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// The text is what a record of format 7 contains. Later versions must still take this patch back.
func TestAStoredPatchIsTakenBack(t *testing.T) {
	const stored = `{"uid":"u","content":{"spec":{"size":2}},"fields":[
{"path":["f:spec","f:size"],"existed":2,"value":1,"managers":[{"manager":"platform","operation":"Apply","apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:size":{}}}}]},
{"path":["f:spec","f:gone"],"removes":true,"existed":2,"value":"x"},
{"path":["f:spec","f:env","k:{\"name\":\"B\"}","f:value"],"existed":2}]}`
	var undo Undo
	if err := json.Unmarshal([]byte(stored), &undo); err != nil {
		t.Fatal(err)
	}
	live := &unstructured.Unstructured{Object: parse(t,
		`{apiVersion: v1, spec: {size: 2, env: [{name: A}, {name: B, value: b}]}, metadata: {uid: u, managedFields: [
  {manager: ours, operation: Apply, fieldsV1: {"f:spec": {"f:size": {}, "f:gone": {}, "f:env": {'k:{"name":"B"}': {"f:value": {}}}}}}]}}`)}
	write(t, live, &undo, "")
	if diff := cmp.Diff(map[string]any{"size": int64(1), "gone": "x", "env": []any{map[string]any{"name": "A"}}},
		live.Object["spec"]); diff != "" {
		t.Error(diff)
	}
	if managers := live.GetManagedFields(); len(managers) != 1 || managers[0].Manager != "platform" {
		t.Errorf("the managers are %v", managers)
	}
}
