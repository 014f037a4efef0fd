package desired

import (
	"reflect"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

func TestATraceGetsOnlyTheQuestionsThatItLacks(t *testing.T) {
	with := func(ids ...string) (trace Trace) {
		for _, id := range ids {
			trace.Calls = append(trace.Calls, sandbox.Call{Arguments: []byte(id)})
			trace.Queries = append(trace.Queries, queryFor(id))
			trace.Asked.Names = append(trace.Asked.Names, id)
		}
		return trace
	}
	if got := with(aConfigMap, aPVC).WithQuestionsOf(with(aPVC, aSecret)); !reflect.DeepEqual(got, with(aConfigMap, aPVC, aSecret)) {
		t.Errorf("got %+v", got)
	}
}
