package provider

import (
	"bytes"
	"compress/zlib"
	"context"
	"encoding/json"
	"errors"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// compressedPrivate returns private state as earlier versions stored it.
func compressedPrivate(t *testing.T, text string) []byte {
	t.Helper()
	var stored bytes.Buffer
	writer := zlib.NewWriter(&stored)
	_, err := writer.Write([]byte(text + "\n"))
	if err := errors.Join(err, writer.Close()); err != nil {
		t.Fatal(err)
	}
	return stored.Bytes()
}

// privateAfter returns the private state after a refresh, a plan and a deletion. The provider has no
// cluster, so the deletion fails.
func privateAfter(t *testing.T, stored []byte) map[string][]byte {
	t.Helper()
	ctx, kind := t.Context(), componentSchema().Type().TerraformType(t.Context())
	state := tfsdk.State{Schema: componentSchema(), Raw: tftypes.NewValue(kind, nil)}
	null, nullErr := tfprotov6.NewDynamicValue(kind, state.Raw)
	setNames(ctx, &state, component.Identity{Namespace: "shop", Name: "web"}, &diag.Diagnostics{})
	named, namedErr := tfprotov6.NewDynamicValue(kind, state.Raw)
	s := Server("test", nil)()
	_, configErr := s.GetProviderSchema(ctx, &tfprotov6.GetProviderSchemaRequest{})
	read, readErr := s.ReadResource(ctx, &tfprotov6.ReadResourceRequest{TypeName: "component", CurrentState: &named, Private: stored})
	planned, planErr := s.PlanResourceChange(ctx, &tfprotov6.PlanResourceChangeRequest{
		TypeName: "component", PriorState: &named, ProposedNewState: &null, Config: &null, PriorPrivate: stored,
	})
	applied, applyErr := s.ApplyResourceChange(ctx, &tfprotov6.ApplyResourceChangeRequest{
		TypeName: "component", PriorState: &named, PlannedState: &null, Config: &null, PlannedPrivate: stored,
	})
	if err := errors.Join(nullErr, namedErr, configErr, readErr, planErr, applyErr); err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{"refresh": read.Private, "plan": planned.PlannedPrivate, "deletion": applied.Private}
}

func TestCompressedPrivateStateOpens(t *testing.T) {
	t.Parallel()
	const memory = `{"instance":"4f1c"}`
	for request, private := range privateAfter(t, compressedPrivate(t, `{"memory":`+memory+`,"planned":{}}`)) {
		var entries map[string][]byte
		if err := json.Unmarshal(private, &entries); err != nil || string(entries[privateKey]) != memory {
			t.Errorf("after the %s, private state is %q: %v", request, private, err)
		}
		if _, kept := entries[plannedCreateKey]; !kept {
			t.Errorf("the %s has lost an entry, and leaves %q", request, entries)
		}
	}
}

func TestOtherPrivateStateIsLeftToTheFramework(t *testing.T) {
	t.Parallel()
	whole := compressedPrivate(t, `{"memory":{}}`)
	for _, stored := range [][]byte{nil, []byte(`{"memory":"e30="}`), []byte("no JSON"), whole[:len(whole)-1], compressedPrivate(t, "[")} {
		if got := upgradePrivate(stored); !bytes.Equal(got, stored) {
			t.Errorf("%q becomes %q", stored, got)
		}
	}
}

// privateText is private state with the same text for each key.
type privateText string

func (p privateText) GetKey(context.Context, string) ([]byte, diag.Diagnostics) {
	return []byte(p), nil
}

func TestInvalidPrivateState(t *testing.T) {
	t.Parallel()
	var diags diag.Diagnostics
	if memory := readComponentPrivate(t.Context(), privateText("[]"), &diags); !diags.HasError() {
		t.Errorf("a list is accepted as %v", memory)
	}
}
