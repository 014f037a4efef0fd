package provider

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

func TestTheObjectListHasWhatADestroyCanDelete(t *testing.T) {
	got := objectList(map[string]string{
		"Service/shop/web":      "created (1)",
		"ConfigMap/shop/old":    "kept for running pods (2)",
		"ConfigMap/shop/edited": "drifted: .data.a",
		"ConfigMap/shop/gone":   "missing",
		"Secret/shop/awaited":   "waited for",
		"Secret/shop/unwanted":  "kept absent",
		"Secret/shop/returned":  "present",
	})
	want := []string{
		"ConfigMap/shop/edited: changed outside Terraform",
		"ConfigMap/shop/gone: deleted outside Terraform",
		"ConfigMap/shop/old",
		"Service/shop/web",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// Otherwise, the apply of a saved plan with drift would get another state than its plan has had.
func TestARefreshAndAnUpgradeAgreeOnTheObjectList(t *testing.T) {
	stored := storedShop(t, record.SchemaVersion)
	var state storedState
	if err := json.Unmarshal(stored.Attributes, &state); err != nil {
		t.Fatal(err)
	}
	state.write(changesAttribute, map[string]string{"ConfigMap/shop/a": "drifted: .data.a", "ConfigMap/shop/b": "created (1)"})
	stored.Attributes, _ = json.Marshal(state)

	model := stored.model(t)
	if refreshed := refreshedObjectList(model.Changes); !refreshed.Equal(model.ObjectList) {
		t.Errorf("a refresh gives %s, and an upgrade %s", refreshed, model.ObjectList)
	}
	if lines := values.StringsOr(model.ObjectList, nil); len(lines) != 2 {
		t.Errorf("the list is %q", lines)
	}
}

func TestAMovedStateHasNoObjectList(t *testing.T) {
	for version := range stateVersion + 1 {
		moved := storedInstance{Version: version, Attributes: []byte(`{"name": "shop", "changes": null, "objects": null}`)}
		if list := moved.model(t).ObjectList; len(list.Elements()) > 0 {
			t.Errorf("version %d has the list %s", version, list)
		}
	}
}
