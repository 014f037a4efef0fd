package decide

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestRemovedEdits(t *testing.T) {
	const (
		variable = "/env/1"
		member   = "/zones/0"
		console  = "/paused"
		restart  = "/kubectl.kubernetes.io~1restartedAt"
	)
	key := []byte("key")
	field := func(pointer string, survivesApply bool, elements ...any) record.AddedField {
		path := record.StoredPath(key, fieldpath.MakePathOrDie(elements...))
		return record.AddedField{Path: path, Pointer: pointer, SurvivesApply: survivesApply}
	}
	item := fieldpath.KeyByFields("name", "A")
	added := []record.AddedField{
		field(variable+"/name", false, "env", item, "name"),
		field(variable+"/value", false, "env", item, "value"),
		field(variable, false, "env", item),
		field(restart, true, "kubectl.kubernetes.io/restartedAt"),
		field(console, true, "paused"),
		field(member, false, "zones", value.NewValueInterface("hunter2")),
		{Path: []string{"k:{"}, Pointer: "/malformed"},
	}
	if stored, err := json.Marshal(added); err != nil || strings.Contains(string(stored), "hunter2") {
		t.Errorf("private state has the member of a set: %s, %v", stored, err)
	}

	policy := func(update component.UpdatePolicy) func(*component.Want) {
		return func(w *component.Want) { w.Policies.Update = update }
	}
	manifest := func(text string) func(*component.Want) {
		return func(w *component.Want) { w.Object.Object, _ = jsonvalue.Object(text).(map[string]any) }
	}
	ignoring := func(pattern string) func(*component.Want) {
		return func(w *component.Want) { w.Ignored = []string{pattern} }
	}
	for name, c := range map[string]struct {
		change func(*component.Want)
		want   []string
	}{
		"an item is one edit":             {policy(component.UpdateSSAOverride), []string{variable, member}},
		"recreate-if-immutable overrides": {policy(component.UpdateRecreateIfImmutable), []string{variable, member}},
		"a merge removes nothing":         {policy(component.UpdateSSAMerge), nil},
		"nor does a patch":                {policy(component.UpdatePatch), nil},
		"a replacement removes all":       {policy(component.UpdateReplace), []string{variable, restart, console, member}},
		"a new object needs no restart":   {policy(component.UpdateRecreate), []string{variable, console, member}},
		"an object that is written once":  {func(w *component.Want) { w.Policies.Reconcile = component.ReconcileOnce }, nil},
		"a hook has no ordinary update":   {func(w *component.Want) { w.Hook = &object.Hook{} }, nil},
		"nor has a generated password":    {func(w *component.Want) { w.UnlessExists = true }, nil},
		"a replacement spares ignored fields": {
			func(w *component.Want) { w.Policies.Update, w.Ignored = component.UpdateReplace, []string{"/env"} },
			[]string{restart, console, member},
		},
		"an ignored list stays":         {ignoring("/env"), []string{member}},
		"another position is ignored":   {ignoring("/env/0"), []string{variable, member}},
		"an ignored value goes with it": {ignoring("/env/*/value"), []string{variable, member}},
		"its item is ignored by its index in the manifest": {func(w *component.Want) {
			manifest(`{"env":[{"name":"A"}]}`)(w)
			ignoring("/env/0/value")(w)
		}, []string{member}},
		"or by its index in the live object": {func(w *component.Want) {
			manifest(`{"env":[{"name":"A"}]}`)(w)
			ignoring("/env/1/value")(w)
		}, []string{member}},
		"copied edits stay":                 {manifest(`{"env":[{"name":"A","value":"1"}],"zones":["hunter2"]}`), nil},
		"a part of an item is copied":       {manifest(`{"env":[{"name":"A"}],"zones":["other"]}`), []string{variable + "/value", member}},
		"a null in the manifest is no copy": {manifest(`{"env":[{"name":"A","value":null}]}`), []string{variable + "/value", member}},
	} {
		t.Run(name, func(t *testing.T) {
			want := &component.Want{}
			want.Object = &unstructured.Unstructured{}
			want.Policies.Update = component.UpdateSSAOverride
			c.change(want)

			var got []string
			for _, edit := range RemovedEdits(want, added, key) {
				got = append(got, edit.Pointer)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheClockAloneChangesNoContent(t *testing.T) {
	s := unchanged()
	outlastInterval(&s)
	if got := On(s); got != Keep {
		t.Errorf("an object that the plan has not listed gets %s", got)
	}

	s.Drifted = true
	if got := On(s); got != Update {
		t.Errorf("a listed object gets %s", got)
	}
}

func TestEditsOfOneMapAndOfASetWithoutAKey(t *testing.T) {
	want := &component.Want{Object: testinput.Object("Zone.example.org/eu", "zones: [a]")}
	want.Policies.Update = component.UpdateRecreate
	for name, c := range map[string]struct {
		paths []fieldpath.Path
		want  int
	}{
		"an added map is one edit with its keys": {
			[]fieldpath.Path{fieldpath.MakePathOrDie("limits"), fieldpath.MakePathOrDie("limits", "cpu")}, 1,
		},
		"a restart in the pod template is no edit": {
			[]fieldpath.Path{fieldpath.MakePathOrDie("metadata", "annotations", object.RestartedAtAnnotation)}, 0,
		},
		"without the record's key, no member counts as copied": {
			[]fieldpath.Path{fieldpath.MakePathOrDie("zones", value.NewValueInterface("a"))}, 1,
		},
	} {
		var added []record.AddedField
		for _, path := range c.paths {
			added = append(added, record.AddedField{Path: record.StoredPath(nil, path)})
		}
		if got := RemovedEdits(want, added, nil); len(got) != c.want {
			t.Errorf("%s: got %v, want %d edits", name, got, c.want)
		}
	}
}
