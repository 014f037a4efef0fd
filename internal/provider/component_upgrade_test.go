package provider

import (
	"encoding/json"
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

type storedInstance struct {
	Version    int64           `json:"schema_version"`
	Attributes json.RawMessage `json:"attributes"`
	Private    []byte          `json:"private"`
}

// storedShop returns component.shop as the provider with a format of the record has stored it.
func storedShop(t *testing.T, format int) storedInstance {
	t.Helper()
	return storedShopOf(t, strconv.Itoa(format))
}

func storedShopOf(t *testing.T, fixture string) storedInstance {
	t.Helper()
	text, err := os.ReadFile("../../test/examples/testdata/formats/" + fixture + "/state.json")
	if err != nil {
		t.Fatal(err)
	}
	var state struct {
		Resources []struct{ Instances []storedInstance }
	}
	if err := json.Unmarshal(text, &state); err != nil {
		t.Fatal(err)
	}
	return state.Resources[0].Instances[0]
}

func (i storedInstance) upgrade(t *testing.T) *tfprotov6.UpgradeResourceStateResponse {
	t.Helper()
	resp, err := Server("test", &Shutdown{})().UpgradeResourceState(t.Context(), &tfprotov6.UpgradeResourceStateRequest{
		TypeName: "component", Version: i.Version, RawState: &tfprotov6.RawState{JSON: i.Attributes},
	})
	if err != nil {
		t.Fatal(err)
	}
	return resp
}

// model returns the state as a plan gets it.
func (i storedInstance) model(t *testing.T) (model componentModel) {
	t.Helper()
	resp := i.upgrade(t)
	if len(resp.Diagnostics) > 0 {
		t.Fatal(resp.Diagnostics[0])
	}
	value, err := resp.UpgradedState.Unmarshal(componentSchema().Type().TerraformType(t.Context()))
	if diags := (tfsdk.State{Schema: componentSchema(), Raw: value}).Get(t.Context(), &model); err != nil || diags.HasError() {
		t.Fatal(err, diags)
	}
	return model
}

func TestStateOfEveryFormatOpens(t *testing.T) {
	for format := 1; format <= record.SchemaVersion; format++ {
		stored := storedShop(t, format)
		model := stored.model(t)
		if given, _ := model.source(t.Context()); given.files != (source.HelmChart{Path: "./chart"}) {
			t.Errorf("format %d has the source %s", format, model.Source)
		}
		if !values.SameText(model.SensitiveValues, types.StringValue("licence: {key: not <really> secret, seats: 12345678901}"), 3) {
			t.Errorf("format %d has the sensitive values %s", format, model.SensitiveValues)
		}
		var want struct{ Objects map[string]string }
		if err := json.Unmarshal(stored.Attributes, &want); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want.Objects, values.TextsIfAllKnown(model.Objects)); diff != "" {
			t.Errorf("format %d: %s", format, diff)
		}
	}
}

func TestPrivateStateOfReleasesOpens(t *testing.T) {
	for format, former := range map[int]bool{1: true, 4: false, record.SchemaVersion: false} {
		var private map[string][]byte
		if err := json.Unmarshal(upgradePrivate(storedShop(t, format).Private), &private); err != nil {
			t.Fatal(err)
		}
		var memory record.Private
		if err := json.Unmarshal(private[privateKey], &memory); err != nil {
			t.Fatal(err)
		}
		if memory.Instance == "" || memory.ClusterID != "fixture" || len(memory.Inventory) != 9 || memory.FormerPolicies != former {
			t.Errorf("format %d: %+v", format, memory)
		}
	}
}

func TestDamagedStateIsRefusedWithoutItsContent(t *testing.T) {
	for _, text := range []string{`{"sensitive_values": "hunter2"}`, `{"revision": "hunter2"}`} {
		said := storedInstance{Attributes: []byte(text)}.upgrade(t).Diagnostics
		if len(said) != 1 || said[0].Summary != "The state cannot be upgraded" || strings.Contains(said[0].Detail, "hunter2") {
			t.Errorf("%s: %v", text, said)
		}
	}
}

func TestAStateKeepsItsEntriesWithAndWithoutConcisePlans(t *testing.T) {
	plain, concise := storedShop(t, 15), storedShopOf(t, "15-concise")
	var stored struct {
		Changes map[string]string
		Packed  struct{ Changes map[string]string } `json:"provider_data"`
	}
	if err := errors.Join(json.Unmarshal(concise.Attributes, &stored), json.Unmarshal(plain.Attributes, &stored)); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		state storedInstance
		want  map[string]string
	}{{plain, stored.Changes}, {concise, stored.Packed.Changes}} {
		model := c.state.model(t)
		if diff := cmp.Diff(c.want, values.TextsIfAllKnown(model.Changes)); diff != "" {
			t.Error(diff)
		}
		if listed := len(model.ObjectList.Elements()); listed == 0 || listed != len(c.want) {
			t.Errorf("%d entries have the list %s", len(c.want), model.ObjectList)
		}
	}
}

// The maps stay maps, because Terraform has noted their sensitive entries by key.
func TestSourceOfVersion1(t *testing.T) {
	for stored, want := range map[string]string{
		`{"source":null}`: `{"source":null}`,
		`{"source":{"files":{"a":"b"},"git":null}}`: `{"dependency_update":null,"skip_crds":null,` +
			`"source":{"type":["object",{"files":["map","string"]}],"value":{"files":{"a":"b"}}}}`,
		`{"skip_crds":false,"source":{"helm_chart":{"path":"a","skip_crds":true}}}`: `{"dependency_update":null,"skip_crds":true,` +
			`"source":{"type":["object",{"helm_chart":["object",{"path":"string"}]}],"value":{"helm_chart":{"path":"a"}}}}`,
	} {
		if have, err := migrateState([]byte(stored), 1); err != nil || string(have) != want {
			t.Errorf("%s became %s, %v", stored, have, err)
		}
	}
}
