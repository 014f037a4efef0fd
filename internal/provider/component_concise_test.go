package provider

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
)

func conciseResource() *componentResource {
	return &componentResource{connected{data: &providerData{settings: &config.Settings{ConcisePlans: true}}}}
}

func modelOfJSON(t *testing.T, attributes []byte) componentModel {
	t.Helper()
	options := tfprotov6.UnmarshalOpts{ValueFromJSONOpts: tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true}}
	value, err := tfprotov6.RawState{JSON: attributes}.UnmarshalWithOpts(componentSchema().Type().TerraformType(t.Context()), options)
	if err != nil {
		t.Fatal(err)
	}
	return modelOfState(t, tfsdk.State{Schema: componentSchema(), Raw: value})
}

func modelOfState(t *testing.T, state tfsdk.State) (m componentModel) {
	t.Helper()
	if diags := state.Get(t.Context(), &m); diags.HasError() {
		t.Fatal(diags)
	}
	return m
}

func TestAStateSwitchesBetweenBothFormsWithoutLoss(t *testing.T) {
	stored := storedShop(t, record.SchemaVersion).Attributes
	plain := modelOfJSON(t, prepareState(stored, false))
	if plain.Changes.IsNull() || plain.Summary.IsNull() || !plain.Packed.IsNull() || !plain.ObjectList.IsNull() {
		t.Fatalf("the default form is %+v", plain.computedModel)
	}

	conciseJSON := prepareState(stored, true)
	concise := modelOfJSON(t, conciseJSON)
	if !concise.Changes.IsNull() || !concise.Summary.IsNull() || len(concise.ObjectList.Elements()) == 0 {
		t.Errorf("the concise form is %+v", concise.computedModel)
	}

	refreshed := plain
	refreshed.ObjectList = conciseResource().refreshedObjectList(plain)
	if !concise.equal(conciseResource().pack(refreshed)) {
		t.Error("a refresh returns another state than the upgrade")
	}
	if again := modelOfJSON(t, prepareState(conciseJSON, true)); !again.equal(&concise) {
		t.Error("a second upgrade changes the state")
	}
	if back := modelOfJSON(t, prepareState(conciseJSON, false)); !back.equal(&plain) {
		t.Errorf("the way back leads to %+v", back.computedModel)
	}

	concise.unpack()
	if !concise.equal(&refreshed) {
		t.Errorf("the unpacked model is %+v", concise.computedModel)
	}
}

func TestAStateOfVersion0GetsTheConciseForm(t *testing.T) {
	req := resource.UpgradeStateRequest{RawState: &tfprotov6.RawState{JSON: prepareState(storedShop(t, 1).Attributes, true)}}
	resp := resource.UpgradeStateResponse{State: tfsdk.State{Schema: componentSchema()}}
	conciseResource().upgradeVersion0(t.Context(), req, &resp)

	m := modelOfState(t, resp.State)
	objects := len(m.Objects.Elements())
	if objects == 0 || !m.Changes.IsNull() || len(m.ObjectList.Elements()) != objects {
		t.Errorf("%d objects have the entries %s and the list %s", objects, m.Changes, m.ObjectList)
	}
	if m.unpack(); len(m.Changes.Elements()) != objects {
		t.Errorf("%d objects have the packed entries %s", objects, m.Changes)
	}
}

func TestAMovedStateHasNothingToPack(t *testing.T) {
	moved := []byte(`{"name": "shop", "changes": null, "summary": null, "objects": null}`)
	want := modelOfJSON(t, moved)
	if got := modelOfJSON(t, prepareState(moved, true)); !got.equal(&want) || !conciseResource().pack(want).equal(&want) {
		t.Errorf("got %+v", got.computedModel)
	}
}

func TestTheObjectListHasWhatADestroyCanDelete(t *testing.T) {
	got := objectList(map[string]string{
		"Service/shop/web":      "created (1)",
		"ConfigMap/shop/old":    "kept for running pods (2)",
		"ConfigMap/shop/edited": "drifted: .data.a",
		"Secret/shop/awaited":   "waited for",
		"Secret/shop/unwanted":  "kept absent",
		"Secret/shop/returned":  "present",
	})
	if diff := cmp.Diff([]string{"ConfigMap/shop/edited", "ConfigMap/shop/old", "Service/shop/web"}, got); diff != "" {
		t.Error(diff)
	}
}
