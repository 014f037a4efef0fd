package provider

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/test/support/tfvalue"
)

// modelWith returns a component with one more argument.
func modelWith(t *testing.T, name string, value any) componentModel {
	t.Helper()
	config := tfsdk.Config{Schema: componentSchema(), Raw: tfvalue.Raw(t, componentSchema().Type().TerraformType(t.Context()), attributes{
		"name": "web", "namespace": "shop", "source": attributes{"directory": "."}, name: value,
	})}
	var model componentModel
	if diags := config.Get(t.Context(), &model); diags.HasError() {
		t.Fatal(diags)
	}
	return model
}

// eachSpelling calls check for each value of each policy in the schema, in lower and in upper case, and as in an
// annotation.
func eachSpelling(t *testing.T, check func(t *testing.T, name, canonical, written string)) {
	withHyphens := map[string]string{
		"IfUnowned": "if-unowned", "SsaOverride": "ssa-override", "SsaMerge": "SSA-Merge",
		"RecreateIfImmutable": "recreate-if-immutable", "DoNotCreate": "do-not-create",
	}
	for name := range componentSchema().Attributes {
		if strings.HasSuffix(name, "_policy") && policyValues(name) == nil {
			t.Errorf("policyValues lacks %s", name)
		}
		for _, canonical := range policyValues(name) {
			spellings := []string{strings.ToLower(canonical), strings.ToUpper(canonical)}
			if spelling, ok := withHyphens[canonical]; ok {
				spellings = append(spellings, spelling)
			}
			for _, written := range spellings {
				t.Run(name+"="+written, func(t *testing.T) { check(t, name, canonical, written) })
			}
		}
	}
}

func TestPoliciesAreValidInAnySpelling(t *testing.T) {
	eachSpelling(t, func(t *testing.T, name, _, written string) {
		for text, valid := range map[string]bool{written: true, written + "s": false, written + "-": false} {
			var resp validator.StringResponse
			for _, v := range componentSchema().Attributes[name].(schema.StringAttribute).Validators {
				v.ValidateString(t.Context(), validator.StringRequest{Path: path.Root(name), ConfigValue: types.StringValue(text)}, &resp)
			}
			if resp.Diagnostics.HasError() == valid {
				t.Errorf("%q: want valid: %v, got %v", text, valid, resp.Diagnostics)
			}
		}
	})
}

func TestTheEngineGetsOneSpellingOfAPolicy(t *testing.T) {
	seen := func(t *testing.T, m componentModel) []any {
		var diags diag.Diagnostics
		c, _ := m.component(t.Context(), types.DynamicNull(), &diags)
		if diags.HasError() {
			t.Fatal(diags)
		}
		return []any{c.Defaults, c.Handling, c.Inputs, hasOncePolicy(&m)}
	}
	eachSpelling(t, func(t *testing.T, name, canonical, written string) {
		if diff := cmp.Diff(seen(t, modelWith(t, name, canonical)), seen(t, modelWith(t, name, written))); diff != "" {
			t.Error(diff)
		}
	})
}

// Otherwise, a refresh would render such a component for a fingerprint that no plan uses.
func TestTheEngineKnowsWhatIsInstalledOnce(t *testing.T) {
	for written, want := range map[any]component.ReconcilePolicy{nil: "", "once": component.ReconcileOnce, "exact": component.ReconcileExact} {
		var diags diag.Diagnostics
		c, _ := modelWith(t, "reconcile_policy", written).component(t.Context(), types.DynamicNull(), &diags)
		if diags.HasError() || c.Reconcile != want {
			t.Errorf("for %v, the engine gets %q, want %q: %v", written, c.Reconcile, want, diags)
		}
	}
}

func TestAnotherSpellingOfAPolicyIsNoChange(t *testing.T) {
	eachSpelling(t, func(t *testing.T, name, canonical, written string) {
		for _, former := range append([]string{""}, policyValues(name)...) {
			plan, state, want := modelWith(t, name, written), modelWith(t, name, canonical), written
			*policiesOf(&state)[name] = textOrNull(former)
			if former == canonical {
				want = former
			}
			plan.keepEquivalent(state)
			if policiesOf(&plan)[name].ValueString() != want {
				t.Errorf("after %q, the plan has %s, want %q", former, policiesOf(&plan)[name], want)
			}
		}
	})
}
