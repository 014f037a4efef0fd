package fieldmanager

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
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
			taken, stays, err := Owner{}.With(c.managed).Takeable(c.keep)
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
