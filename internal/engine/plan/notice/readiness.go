package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var (
	topicAlreadyFailed = &topic{
		title: "{n} {object|objects} of component {component} {has|have} already failed",
		closing: " The apply takes over these objects and waits for them. Unless this plan repairs them, " +
			"the component does not become ready. Repair them first. If you delete a failed Job, the apply runs it again.",
	}
	topicNoRollback = &topic{
		title:   "Component {component} does not roll back unready objects",
		closing: ` To roll them back, as atomic does in Helm, set wait = "Ready".`,
	}
)

// NoRollback reports a component that asks for rollbacks, but does not wait for what causes them.
func NoRollback(p preview.Preview) []Notice {
	if p.Component.OnNotReady != component.NotReadyRollsBack || p.Component.Wait != component.WaitApplied {
		return nil
	}
	return noticeOf(topicNoRollback, ` on_not_ready is "rollback", but with wait = "Applied" the apply does not notice workloads that fail.`)
}

// AlreadyFailed returns a notice for each failed object that the component takes over, and then waits for.
// Their former owner may not have waited: by default, Helm ignores Jobs.
func AlreadyFailed(s *session.Access, p preview.Preview, changes []*decide.Change) (notices []Notice) {
	if p.Component.Wait == component.WaitApplied || p.Component.Stopped {
		return nil
	}
	for _, change := range changes {
		takenOver := change.Action == decide.Adopt || record.IsRelease(p.Baseline.Record) && change.Action != decide.Recreate
		if !takenOver || change.Live == nil || change.Hook != nil || change.IsOthers() {
			continue
		}
		if result := s.Readiness(change.Live, change.Policies.StatusHints); result.State == status.Failed {
			notices = append(notices, noticeOf(topicAlreadyFailed, fmt.Sprintf(" %s: %s", change.ID, s.Clean(result.Message)))...)
		}
	}
	return notices
}
