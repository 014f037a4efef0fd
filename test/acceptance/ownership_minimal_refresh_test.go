package acceptance

import (
	"context"
	"sync"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// minimalRefresh gives a plan the order of requests that terraform plan -minimal-refresh has for a changed resource:
// its plans without a refresh, then the refresh, and its plans again. The CLIs of the tests lack that option.
type minimalRefresh struct {
	tfprotov6.ProviderServer

	mu sync.Mutex
	// plans are those since the last refresh, which a plan with -refresh=false has made.
	plans    []tfprotov6.PlanResourceChangeRequest
	replayed int
}

func (m *minimalRefresh) PlanResourceChange(
	ctx context.Context, req *tfprotov6.PlanResourceChangeRequest,
) (*tfprotov6.PlanResourceChangeResponse, error) {
	m.mu.Lock()
	m.plans = append(m.plans, *req)
	m.mu.Unlock()
	return m.ProviderServer.PlanResourceChange(ctx, req)
}

func (m *minimalRefresh) ReadResource(
	ctx context.Context, req *tfprotov6.ReadResourceRequest,
) (*tfprotov6.ReadResourceResponse, error) {
	m.mu.Lock()
	defer m.mu.Unlock()

	for _, plan := range m.plans {
		resp, err := m.ProviderServer.PlanResourceChange(ctx, &plan)
		if err != nil {
			return nil, err
		}
		for _, diagnostic := range resp.Diagnostics {
			if diagnostic.Severity == tfprotov6.DiagnosticSeverityError {
				return &tfprotov6.ReadResourceResponse{Diagnostics: resp.Diagnostics}, nil
			}
		}
		m.replayed++
	}
	m.plans = nil
	return m.ProviderServer.ReadResource(ctx, req)
}

// planWithMinimalRefresh saves such a plan for the story's only component.
func (s *story) planWithMinimalRefresh(args ...string) {
	s.Helper()
	direct, relay := s.dir, &minimalRefresh{}
	s.relayedBy(func(server tfprotov6.ProviderServer) tfprotov6.ProviderServer {
		relay.ProviderServer = server
		return relay
	})

	s.plan(append(args, "-refresh=false")...)
	s.plan(append(args, "-out=saved.tfplan")...)
	s.dir = direct

	relay.mu.Lock()
	defer relay.mu.Unlock()
	if relay.replayed == 0 {
		s.Fatal("no plan has come before the refresh")
	}
}

func TestAccReplacementIsPlannedBeforeAndAfterItsRefresh(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	const neverReady = `{apiVersion: v1, kind: ConfigMap, metadata: {name: gate,
  annotations: {terraform-provider-component/ready-when: "false"}}}`

	// Each case installs the component, prepares its replacement, and returns the options of the plan.
	for name, prepare := range map[string]func(*story) []string{
		"the retry of a failed installation": func(s *story) []string {
			s.file("manifests/gate.yaml", neverReady)
			s.component(`ready_timeout = "1s"`)
			s.applyFails()
			s.removeFile("manifests/gate.yaml")
			s.component()
			return nil
		},
		"-replace": func(s *story) []string {
			s.terraform(0, approved...)
			return []string{"-replace=component.web"}
		},
		"terraform taint": func(s *story) []string {
			s.terraform(0, approved...)
			s.terraform(0, "taint", "component.web")
			return nil
		},
		"a new name": func(s *story) []string {
			s.terraform(0, approved...)
			s.replace("main.tf", `name      = "web"`, `name      = "shop"`)
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "minimal")
			s.file("manifests/app.yaml", claimManifest("data")+"\n---"+settingsWith("level: info"))
			s.component()
			options := prepare(s)
			claim := s.uids("PersistentVolumeClaim/NAMESPACE/data")

			s.planWithMinimalRefresh(options...)
			s.expectSays(s.applySaved(0), "1 added, 0 changed, 1 destroyed")
			s.expectSame(claim)
			s.expectEmptyPlan()
		})
	}
}
