package trial

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestRenderAtApplyWaitsThirtySecondsLongerThanOtherApplies(t *testing.T) {
	now := time.Now()
	access := session.New(session.Options{})
	access.Now = func() time.Time { return now }

	runner := Runner{Peers: &session.Peers{}}
	runner.Previewer.Renderer = &desired.Renderer{Inputs: &inputs.Reader{Access: access}}

	var request desired.Request
	request.Component.RenderAtApply = true
	mayAppear := runner.MayAppearFunc(request, Options{Apply: true})

	// Each step continues where the former one has ended.
	for _, step := range []struct {
		name        string
		elapsed     time.Duration
		othersApply bool
		waits       bool
	}{
		{"another component is applied", time.Hour, true, true},
		{"29 seconds after it", 29 * time.Second, false, true},
		{"30 seconds after it", time.Second, false, false},
	} {
		now = now.Add(step.elapsed)
		runner.Peers.Applying.Store(0)
		if step.othersApply {
			runner.Peers.Applying.Store(1)
		}
		if got := mayAppear(); got != step.waits {
			t.Errorf("%s: got %v, want %v", step.name, got, step.waits)
		}
	}
}
