package report

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAnImportedObjectGetsItsPlannedKey(t *testing.T) {
	const bare = `{"metadata":{}}`
	before := attributes{
		Namespace: "shop",
		Objects:   map[string]string{"Queue.x/stays": bare, "Queue.x/moves": bare, "Zone.x/shop/a": `{"metadata":{"namespace":"shop"}}`},
		Changes:   map[string]string{"Queue.x/stays": "imported", "Queue.x/moves": "imported", "Zone.x/shop/a": "imported"},
	}
	before.useKeysOf(attributes{Changes: map[string]string{
		"Queue.x/shop/stays": "taken over (1)", "Queue.x/other/moves": "created (1)", "Zone.x/a": "updated (1): .spec",
	}})
	want := map[string]string{"Queue.x/shop/stays": `{"metadata":{"namespace":"shop"}}`, "Queue.x/moves": bare, "Zone.x/a": bare}
	if diff := cmp.Diff(want, before.Objects); diff != "" {
		t.Error(diff)
	}
}
