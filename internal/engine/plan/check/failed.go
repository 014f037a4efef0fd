package check

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// alreadyFailed returns a notice for each failed object that the component takes over, and then waits for.
// Their former owner may not have waited: by default, Helm ignores Jobs.
func alreadyFailed(s *session.Access, p preview.Preview, changes []*decide.Change) (notices []notice.Notice) {
	if p.Component.Wait == component.WaitApplied || p.Component.Stopped {
		return nil
	}
	for _, change := range changes {
		takenOver := change.Action == decide.Adopt || record.IsRelease(p.Baseline.Record) && change.Action != decide.Recreate
		if !takenOver || change.Live == nil || change.Hook != nil || change.IsOthers() {
			continue
		}
		if result := s.Readiness(change.Live, change.Policies.StatusHints); result.State == status.Failed {
			notices = append(notices, notice.AlreadyFailed(change, s.Clean(result.Message))...)
		}
	}
	return notices
}
