// Package inprocess serves the provider in the process of a test, for terraform-plugin-testing.
package inprocess

import (
	"context"
	"os"
	"sync"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/provider"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// Factories returns the provider for a test case. The test fails if an apply or a destroy deletes data
// in the namespace that its plan has not named.
func Factories(tb testing.TB, kubeconfig, namespace string) map[string]func() (tfprotov6.ProviderServer, error) {
	// Otherwise, the provider would write to the terminal of the developer. Parallel tests cannot use tb.Setenv.
	if err := os.Setenv("TF_IN_AUTOMATION", "1"); err != nil {
		tb.Fatal(err)
	}
	promise := &dataPromise{tb: tb, scope: testcluster.Scope{Kubeconfig: kubeconfig, Namespace: namespace}}
	return map[string]func() (tfprotov6.ProviderServer, error){
		"component": func() (tfprotov6.ProviderServer, error) {
			return &observedServer{ProviderServer: provider.Server("test", &provider.Shutdown{})(), promise: promise}, nil
		},
	}
}

// dataPromise outlives the servers, because each command of the CLI gets a new one.
type dataPromise struct {
	tb    testing.TB
	scope testcluster.Scope
	mu    sync.Mutex
	// warnings are those of all plans since the last apply.
	warnings string
}

func (p *dataPromise) planned(diagnostics []*tfprotov6.Diagnostic) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, diagnostic := range diagnostics {
		p.warnings += "Warning: " + diagnostic.Summary + "\n" + diagnostic.Detail + "\n"
	}
}

// watch begins the check of an apply, and returns the function that ends it.
func (p *dataPromise) watch() (check func()) {
	scope := p.scope
	p.mu.Lock()
	scope.Mentions = p.warnings
	p.warnings = ""
	p.mu.Unlock()
	watch := testcluster.WatchData(p.tb, scope)
	return func() { watch.ExpectNamedLosses(p.tb, testcluster.NamedLosses(scope.Mentions)) }
}

type observedServer struct {
	tfprotov6.ProviderServer
	promise *dataPromise
}

func (o *observedServer) PlanResourceChange(
	ctx context.Context, req *tfprotov6.PlanResourceChangeRequest,
) (*tfprotov6.PlanResourceChangeResponse, error) {
	resp, err := o.ProviderServer.PlanResourceChange(ctx, req)
	if err != nil {
		return nil, err
	}
	o.wantNoBug(resp.Diagnostics)
	o.promise.planned(resp.Diagnostics)
	return resp, nil
}

func (o *observedServer) ApplyResourceChange(
	ctx context.Context, req *tfprotov6.ApplyResourceChangeRequest,
) (*tfprotov6.ApplyResourceChangeResponse, error) {
	defer o.promise.watch()()
	resp, err := o.ProviderServer.ApplyResourceChange(ctx, req)
	if err != nil {
		return nil, err
	}
	o.wantNoBug(resp.Diagnostics)
	return resp, nil
}

// wantNoBug fails the test if a request has panicked, even if its step expects an error.
func (o *observedServer) wantNoBug(diagnostics []*tfprotov6.Diagnostic) {
	for _, diagnostic := range diagnostics {
		if diagnostic.Summary == fault.BugTitle {
			o.promise.tb.Error(diagnostic.Detail)
		}
	}
}
