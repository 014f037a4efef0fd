package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// RollbackWarning returns a warning if a component asks for rollbacks, but does not wait for what causes them.
func RollbackWarning(c component.Component) []fault.Warning {
	if c.OnNotReady != component.NotReadyRollsBack || c.Wait != component.WaitApplied {
		return nil
	}
	return []fault.Warning{{
		Title: fmt.Sprintf("Component %s does not roll back unready objects", c),
		Lines: []string{
			` on_not_ready is "rollback", but with wait = "Applied" the apply does not notice workloads that fail.`,
			` To roll them back, as atomic does in Helm, set wait = "Ready".`,
		},
	}}
}

// AlreadyFailed returns a notice about an object that has failed before the component takes it over.
func AlreadyFailed(change *decide.Change, why string) []Notice {
	return noticeOf(topicAlreadyFailed, fmt.Sprintf(" %s: %s", change.ID, why))
}
