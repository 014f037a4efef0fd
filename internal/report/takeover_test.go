package report

import (
	"encoding/json"
	"maps"
	"slices"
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

func TestAnObjectWithAnotherKeyIsReportedAsAnUpdate(t *testing.T) {
	const plan = `{"actions": ["update"],
  "before": {"namespace": "shop", "status": "Ready", "changes": {"Queue.x/apps/q": "created (1)"},
    "objects": {"Queue.x/apps/q": "{\"metadata\":{\"namespace\":\"apps\"},\"spec\":{\"size\":1}}"}},
  "after": {"namespace": "shop", "changes": {"Queue.x/q": "updated (2): .spec.size"},
    "objects": {"Queue.x/q": "{\"metadata\":{},\"spec\":{\"size\":2}}"}}}`
	var change resourceChange
	if err := json.Unmarshal([]byte(plan), &change.Change); err != nil {
		t.Fatal(err)
	}
	c, err := change.describeComponent(Resource{Action: "update"}, nil, printedTexts{}, false)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, o := range c.Objects {
		got = append(got, o.Action+" "+o.ID)
		for _, field := range o.Fields {
			got = append(got, field.Path)
		}
	}
	if diff := cmp.Diff([]string{"update Queue.x/q", ".spec.size"}, got); diff != "" {
		t.Error(diff)
	}
}

func TestAnotherTargetNamespaceLeavesTheFormerObjectItsOwnKey(t *testing.T) {
	const bare = `{"metadata":{}}`
	before := attributes{
		Namespace: "shop",
		Objects:   map[string]string{"Queue.x/q": bare, "Zone.x/z": bare},
		Changes:   map[string]string{"Queue.x/q": "created (1)", "Zone.x/z": "created (1)"},
	}
	before.useKeysOf(attributes{
		Namespace: "shop", TargetNamespace: "apps", Changes: map[string]string{"Queue.x/q": "created (2)", "Zone.x/z": "created (1)"},
	})
	if diff := cmp.Diff([]string{"Queue.x/shop/q", "Zone.x/z"}, slices.Sorted(maps.Keys(before.Objects))); diff != "" {
		t.Error(diff)
	}
}
