package provider

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// failingPlans answers every plan with two errors and a warning.
type failingPlans struct {
	fullServer
}

func (failingPlans) PlanResourceChange(context.Context, *tfprotov6.PlanResourceChangeRequest) (*tfprotov6.PlanResourceChangeResponse, error) {
	return &tfprotov6.PlanResourceChangeResponse{Diagnostics: []*tfprotov6.Diagnostic{
		{Severity: tfprotov6.DiagnosticSeverityError, Detail: "First."},
		{Severity: tfprotov6.DiagnosticSeverityError, Detail: "Second."},
		{Severity: tfprotov6.DiagnosticSeverityWarning, Detail: "Third."},
	}}, nil
}

func TestAFailedPlanSaysHowToDestroy(t *testing.T) {
	t.Parallel()
	some, none := &tfprotov6.DynamicValue{JSON: []byte("{}")}, &tfprotov6.DynamicValue{JSON: []byte("null")}
	for name, c := range map[string]struct {
		mayDestroy      bool
		prior, proposed *tfprotov6.DynamicValue
		want            string
	}{
		"the last error gets the advice":      {true, some, some, "Second.\n\nIf this error stops a destroy, add -refresh=false to that command."},
		"a known command needs none":          {false, some, some, "Second."},
		"a create stops a destroy, too":       {true, none, some, "Second.\n\n" + destroyAdvice},
		"the option does not skip a deletion": {true, some, none, "Second."},
	} {
		s := &server{inner: failingPlans{}, secrets: redact.New(), mayDestroy: c.mayDestroy}
		resp, err := s.PlanResourceChange(t.Context(), &tfprotov6.PlanResourceChangeRequest{PriorState: c.prior, ProposedNewState: c.proposed})
		if err != nil {
			t.Fatal(err)
		}
		got := []string{resp.Diagnostics[0].Detail, resp.Diagnostics[1].Detail, resp.Diagnostics[2].Detail}
		if diff := cmp.Diff([]string{"First.", c.want, "Third."}, got); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}
