package provider

import (
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// diagnostics are the errors and warnings of a response.
type diagnostics = []*tfprotov6.Diagnostic

// onPanic turns the panic of a request into an error, with which answer builds the response. Defer it.
//
// One process serves all resources of a run. If it ended, the applies of the other components would lose their
// results and their rollbacks, and would leave their Leases behind.
func (s *server) onPanic(answer func(bug diagnostics)) {
	reason := recover()
	if reason == nil {
		return
	}

	bug := diagnostics{{
		Severity: tfprotov6.DiagnosticSeverityError,
		Summary:  fault.BugTitle,
		Detail:   fault.Bug(reason).Error(),
	}}
	s.clean(bug)
	answer(bug)
}

// asText returns a bug for the responses that have a text instead of diagnostics.
func asText(bug diagnostics) string { return bug[0].Summary + ": " + bug[0].Detail }

// withoutPlanNotes is like [forgetPlan], for private state as the protocol has it.
func withoutPlanNotes(private []byte) []byte {
	var entries map[string][]byte
	if json.Unmarshal(private, &entries) != nil {
		return private // It is empty, or damaged, in which case the next request says so.
	}

	for _, key := range planNoteKeys {
		delete(entries, key)
	}
	remaining, _ := json.Marshal(entries) // A map of bytes always has an encoding.
	return remaining
}
