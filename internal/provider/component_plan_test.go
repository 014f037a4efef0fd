package provider

import (
	"context"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
)

// privateEntries is private state in memory.
type privateEntries map[string][]byte

func (p privateEntries) GetKey(_ context.Context, key string) ([]byte, diag.Diagnostics) {
	return p[key], nil
}

func (p privateEntries) SetKey(_ context.Context, key string, value []byte) diag.Diagnostics {
	p[key] = value
	return nil
}

// planBesideDeposed plans the deletion of a deposed instance, and a create that finds its record. It returns the errors.
func planBesideDeposed(t *testing.T, order []string, isComplete bool, adoption component.AdoptionPolicy) diag.Diagnostics {
	t.Helper()
	r := &componentResource{}
	r.data = &providerData{replacements: replacements.NewTracker()}
	owner := component.NewOwner("id", "shop", "web")

	var diags diag.Diagnostics
	plans := map[string]func(){
		"deletion": func() {
			private := privateEntries{}
			writePrivate(t.Context(), private, privateKey, record.Private{Instance: "1", Owner: owner.ID}, &diags)
			// With a state that has no name, this plan ends before it needs a cluster.
			var state componentModel
			state.ID = types.StringValue("shop/web")
			r.plan(t.Context(), planRequest{state: &state, private: private}, &diags)
		},
		"create": func() {
			var proposed componentModel
			proposed.AdoptionPolicy = types.StringValue(string(adoption))
			_, options := r.priorAndOptions(t.Context(), planRequest{private: privateEntries{}}, proposed, &diags)

			var p preview.Preview
			p.Component.Defaults.Adoption = adoption
			p.Baseline.Owner = owner
			p.Baseline.Record = &record.Record{OwnerID: owner.ID, Instance: "1", Installed: isComplete}
			checker := check.Checker{Hints: hint.OpenFor(t.TempDir(), "state")}
			_, err := checker.CheckExisting(p, options, options.DispositionOf(p.Baseline))
			addError(&diags, err)
		},
	}
	for _, name := range order {
		plans[name]()
	}
	return diags.Errors()
}

// Terraform makes the two plans concurrently, and the later one fails.
func TestTheAdviceForADeposedInstanceHoldsInBothOrders(t *testing.T) {
	t.Parallel()
	for _, order := range [][]string{{"create", "deletion"}, {"deletion", "create"}} {
		for state, isComplete := range map[string]bool{"complete": true, "unfinished": false} {
			t.Run(state+", "+order[0]+" first", func(t *testing.T) {
				refusals := planBesideDeposed(t, order, isComplete, component.AdoptIfUnowned)
				if len(refusals) != 1 {
					t.Fatalf("want one error, got %v", refusals)
				}
				for _, part := range []string{"with a deposed object", `set adoption_policy = "Always" for one apply only`} {
					if !strings.Contains(refusals[0].Detail(), part) {
						t.Errorf("the error lacks %q: %s", part, refusals[0].Detail())
					}
				}

				if refusals := planBesideDeposed(t, order, isComplete, component.AdoptAlways); len(refusals) > 0 {
					t.Errorf("the advice does not help: %v", refusals)
				}
			})
		}
	}
}
