package cluster

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestAnItemStaysWithItsManagerIfAllItsFieldsDo(t *testing.T) {
	t.Parallel()
	list := fieldpath.MakePathOrDie("env")
	item := func(below ...any) fieldpath.Path {
		return fieldpath.MakePathOrDie(append([]any{"env", fieldpath.KeyByFields("name", "A")}, below...)...)
	}
	other := fieldpath.MakePathOrDie("env", fieldpath.KeyByFields("name", "B"), "name")
	variable := fieldpath.NewSet(list, item(), item("name"), item("value"))
	withEmptyMap := fieldpath.NewSet(item(), item("name"), item("valueFrom"))

	for name, c := range map[string]struct{ managed, keep, stays *fieldpath.Set }{
		"all its fields are ignored": {variable, fieldpath.NewSet(item("name"), item("value")), variable},
		"only one field is ignored":  {variable, fieldpath.NewSet(item("value")), fieldpath.NewSet(item("value"))},
		"another item is ignored":    {variable, fieldpath.NewSet(other), fieldpath.NewSet()},
		"another item is not ignored": {
			variable.Union(fieldpath.NewSet(other)),
			fieldpath.NewSet(item("name"), item("value")),
			fieldpath.NewSet(item(), item("name"), item("value")),
		},
		"somebody else has filled its empty map": {
			withEmptyMap, fieldpath.NewSet(item("name"), item("valueFrom", "fieldRef")), withEmptyMap,
		},
		"a rollback passes no fields to keep": {
			fieldpath.NewSet(item(), item("caBundle")), nil, fieldpath.NewSet(item("caBundle")),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			taken, stays, err := Takeable(WithFields(metav1.ManagedFieldsEntry{}, c.managed), c.keep)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.stays.String(), stays.String()); diff != "" {
				t.Errorf("the fields that stay: %s", diff)
			}
			if diff := cmp.Diff(c.managed.Difference(c.stays).String(), taken.String()); diff != "" {
				t.Errorf("the fields that are taken: %s", diff)
			}
		})
	}
}

func TestWhichVersionATakeoverWrites(t *testing.T) {
	t.Parallel()
	type entries = []metav1.ManagedFieldsEntry
	update := func(manager, version string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, APIVersion: version, Operation: metav1.ManagedFieldsOperationUpdate}
	}
	apply := func(manager, subresource string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager:     manager,
			APIVersion:  "applied",
			Operation:   metav1.ManagedFieldsOperationApply,
			Subresource: subresource,
		}
	}

	for name, c := range map[string]struct {
		entries entries
		want    string
	}{
		"our apply decides":                  {entries{update("a", "v1"), apply("we", "")}, "applied"},
		"the taken entries agree":            {entries{update("a", "v1"), update("b", "v1")}, "v1"},
		"they disagree":                      {entries{update("a", "v1"), update("b", "v2")}, "manifest"},
		"an apply that stays has no say":     {entries{apply("operator", ""), update("a", "v1")}, "v1"},
		"nor has our update that stays":      {entries{update("we", "v2"), update("a", "v1")}, "v1"},
		"nor has our apply of a subresource": {entries{apply("we", "scale"), update("a", "v1")}, "v1"},
	} {
		ofManifest := object.Type{GVK: schema.GroupVersionKind{Version: "manifest"}}
		if got := takeoverVersion(c.entries, sets.New("a", "b"), "we", ofManifest); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
