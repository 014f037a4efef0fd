package provider

import (
	"context"
	"io/fs"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// talkative answers every request of a kind with a message that nobody may see.
type talkative struct {
	fullServer
}

const indiscretion = "the password is S3cr3t-Zq9!\x1b[2J"

func indiscreet() []*tfprotov6.Diagnostic {
	return []*tfprotov6.Diagnostic{{Summary: indiscretion, Detail: indiscretion}}
}

func (talkative) PlanResourceChange(context.Context, *tfprotov6.PlanResourceChangeRequest) (*tfprotov6.PlanResourceChangeResponse, error) {
	return &tfprotov6.PlanResourceChangeResponse{Diagnostics: indiscreet()}, nil
}

func (talkative) CallFunction(context.Context, *tfprotov6.CallFunctionRequest) (*tfprotov6.CallFunctionResponse, error) {
	return &tfprotov6.CallFunctionResponse{Error: &tfprotov6.FunctionError{Text: indiscretion}}, nil
}

func (talkative) ListResource(context.Context, *tfprotov6.ListResourceRequest) (*tfprotov6.ListResourceServerStream, error) {
	return &tfprotov6.ListResourceServerStream{Results: func(yield func(tfprotov6.ListResourceResult) bool) {
		yield(tfprotov6.ListResourceResult{Diagnostics: indiscreet()})
	}}, nil
}

func (talkative) InvokeAction(context.Context, *tfprotov6.InvokeActionRequest) (*tfprotov6.InvokeActionServerStream, error) {
	return &tfprotov6.InvokeActionServerStream{Events: slices.Values([]tfprotov6.InvokeActionEvent{
		{Type: tfprotov6.ProgressInvokeActionEventType{Message: indiscretion}}, {Type: tfprotov6.CompletedInvokeActionEventType{Diagnostics: indiscreet()}},
	})}, nil
}

func TestMessagesToTerraformAreClean(t *testing.T) {
	t.Parallel()
	s := &server{inner: talkative{}, secrets: redact.New("S3cr3t-Zq9!")}
	plan, _ := s.PlanResourceChange(t.Context(), &tfprotov6.PlanResourceChangeRequest{})
	call, _ := s.CallFunction(t.Context(), nil)
	list, _ := s.ListResource(t.Context(), nil)
	said := []string{plan.Diagnostics[0].Summary, plan.Diagnostics[0].Detail, call.Error.Text}
	for result := range list.Results {
		said = append(said, result.Diagnostics[0].Summary)
	}
	action, _ := s.InvokeAction(t.Context(), nil)
	events := slices.Collect(action.Events)
	said = append(said, events[0].Type.(tfprotov6.ProgressInvokeActionEventType).Message, events[1].Type.(tfprotov6.CompletedInvokeActionEventType).Diagnostics[0].Detail)
	const want = "the password is (sensitive)"
	if diff := cmp.Diff(slices.Repeat([]string{want}, 6), said); diff != "" {
		t.Error(diff)
	}
}

// No text leaves the provider but through the exits that clean it.
func TestThereIsNoOtherExit(t *testing.T) {
	t.Parallel()
	for field := range reflect.TypeFor[server]().Fields() {
		if field.Anonymous {
			t.Errorf("server embeds %s: its methods would bypass the exit", field.Name)
		}
	}
	exits := map[string]string{
		"tflog.": "provider/server.go", "corev1.Event{": "engine/live/record/events.go", "os.Stderr": "engine/manifest/sandbox/serve.go", "os.Stdout": "engine/manifest/sandbox/serve.go", "fmt.Print": "", "log.Print": "",
	}
	root := os.DirFS("..")
	err := fs.WalkDir(root, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || strings.HasPrefix(name, "testcluster/") {
			return err
		}
		text, err := fs.ReadFile(root, name)
		for exit, where := range exits {
			if name != where && strings.Contains(string(text), exit) {
				t.Errorf("%s uses %s, which only %q may", name, exit, where)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
