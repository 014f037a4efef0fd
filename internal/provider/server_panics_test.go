package provider

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/provider/config"
	"github.com/kubewave/terraform-provider-component/internal/redact"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// panickingServer has no framework behind it, so that each request meets a nil pointer.
func panickingServer() *server {
	return &server{secrets: redact.New(), walks: &atomic.Pointer[walks]{}}
}

func TestEachRequestAnswersAPanicWithAnError(t *testing.T) {
	t.Parallel()
	for method := range reflect.TypeFor[fullServer]().Methods() {
		arguments := []reflect.Value{reflect.ValueOf(t.Context()), reflect.New(method.Type.In(1).Elem())}
		response := reflect.ValueOf(panickingServer()).MethodByName(method.Name).Call(arguments)[0].Interface()
		switch stream := response.(type) {
		case *tfprotov6.ListResourceServerStream:
			response = slices.Collect(stream.Results)
		case *tfprotov6.InvokeActionServerStream:
			response = slices.Collect(stream.Events)
		}

		text, err := json.Marshal(response)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{fault.BugTitle, "nil pointer dereference", "(*server)." + method.Name} {
			if !strings.Contains(string(text), want) {
				t.Errorf("the response of %s lacks %q: %s", method.Name, want, text)
			}
		}
	}
}

func TestTheStoriesKnowTheTitleOfAPanic(t *testing.T) {
	t.Parallel()
	if diff := cmp.Diff(fault.BugTitle, tfcli.BugTitle); diff != "" {
		t.Error(diff)
	}
}

func TestAPanicKeepsTheStateAndForgetsThePlan(t *testing.T) {
	t.Parallel()
	state := &tfprotov6.DynamicValue{JSON: []byte(`{"name": "web"}`)}
	private := func(keys ...string) []byte {
		entries := map[string][]byte{}
		for _, key := range keys {
			entries[key] = []byte("{}")
		}
		text, _ := json.Marshal(entries)
		return text
	}
	planned := private(privateKey, unusedValuesKey, plannedCreateKey, replacementKey, deletionKey, refreshedKey)

	applied, _ := panickingServer().ApplyResourceChange(t.Context(), &tfprotov6.ApplyResourceChangeRequest{
		PriorState:     state,
		PlannedState:   &tfprotov6.DynamicValue{JSON: []byte("null")},
		PlannedPrivate: planned,
	})
	read, _ := panickingServer().ReadResource(t.Context(), &tfprotov6.ReadResourceRequest{CurrentState: state, Private: planned})

	// Terraform itself keeps the state of an apply that returns none.
	if applied.NewState != nil || read.NewState != state {
		t.Errorf("the states are %v and %v", applied.NewState, read.NewState)
	}
	want := string(private(privateKey, unusedValuesKey))
	if diff := cmp.Diff([]string{"", want}, []string{string(applied.Private), string(read.Private)}); diff != "" {
		t.Error(diff)
	}
}

// panickingList panics while Terraform reads its results.
type panickingList struct{ fullServer }

func (panickingList) ListResource(context.Context, *tfprotov6.ListResourceRequest) (*tfprotov6.ListResourceServerStream, error) {
	return &tfprotov6.ListResourceServerStream{Results: func(func(tfprotov6.ListResourceResult) bool) { panic("late") }}, nil
}

func TestAPanicAmongTheResultsOfAList(t *testing.T) {
	t.Parallel()
	stream, _ := (&server{inner: panickingList{}, secrets: redact.New()}).ListResource(t.Context(), nil)
	results := slices.Collect(stream.Results)
	if len(results) != 1 || results[0].Diagnostics[0].Summary != fault.BugTitle {
		t.Errorf("the results are %v", results)
	}
}

func TestAPanicOfAnAction(t *testing.T) {
	t.Parallel()
	var resp action.InvokeResponse
	var missing *componentAction
	missing.invoke(t.Context(), actionModel{}, types.StringNull(), &resp, nil)
	if len(resp.Diagnostics) != 1 || resp.Diagnostics[0].Summary() != fault.BugTitle {
		t.Errorf("the diagnostics are %v", resp.Diagnostics)
	}
}

func TestOnUnreachableDoesNotExcuseAPanic(t *testing.T) {
	t.Parallel()
	data := &providerData{settings: &config.Settings{OnUnreachable: config.UnreachableForgets}}
	outage := &fault.AbortedError{Err: syscall.ECONNREFUSED}
	if !data.forgetsUnreachable(outage) {
		t.Error("the outage itself is not excused")
	}
	if bug := fault.CatchBug(func() error { panic(outage) }); data.skipsUnreachable(bug) {
		t.Errorf("the panic is excused: %v", bug)
	}
}
