package provider

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

func TestReleaseValuesComeBackExactly(t *testing.T) {
	t.Parallel()
	given := map[string]any{
		"db":    map[string]any{"login": "hidden", "none": nil, "empty": map[string]any{}},
		"db.id": int64(9007199254740993), "ratio": 0.125, "replicas": int64(2), "on": true,
		"hosts": []any{"hidden too", map[string]any{"name": ""}, nil},
	}
	hidden := releaseValues{}
	state, err := values.Dynamic(hidden.hide("", given).(map[string]any))
	if text := state.String(); err != nil || strings.Contains(text, "hidden") || strings.Contains(text, "9007") {
		t.Fatalf("the state has %s, %v", text, err)
	}
	var stored releaseValues
	if text, err := json.Marshal(hidden); err != nil || json.Unmarshal(text, &stored) != nil {
		t.Fatalf("private state has %s, %v", text, err)
	}
	got, _, err := values.Of(stored.reveal(t.Context(), state).(types.Dynamic))
	if diff := cmp.Diff(given, got); diff != "" || err != nil {
		t.Error(diff, err)
	}
}

func TestReleaseValuesBesideUnknownOnes(t *testing.T) {
	t.Parallel()
	hidden := releaseValues{}
	port := types.StringValue(hidden.hide("port", int64(8080)).(string))
	layer := types.MapValueMust(types.StringType, map[string]attr.Value{"port": port, "host": types.StringUnknown()})
	given := types.DynamicValue(types.ListValueMust(layer.Type(t.Context()), []attr.Value{layer}))
	got, unknown, err := values.Of(hidden.reveal(t.Context(), given).(types.Dynamic))
	if got["port"] != int64(8080) || len(unknown) != 1 || err != nil || !hasPlaceholder(given) {
		t.Errorf("got %v from %v, with the unknown values %v, %v", got, given, unknown, err)
	}
}
