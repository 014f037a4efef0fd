package notice

import (
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

var topicNoRollbackWithoutRecord = &topic{
	title: "Component {component} cannot roll back this update",
	closing: " If you have changed the configuration, apply the unchanged one first, which recreates the record. " +
		"Then apply your change.",
}

// NoRollbackWithoutRecord reports a plan that changes objects, and whose apply cannot roll back although the component
// asks for that. A rollback returns to the record, which is lost.
func NoRollbackWithoutRecord(p preview.Preview) []Notice {
	if p.Component.OnNotReady != component.NotReadyRollsBack || !p.Baseline.HasLostRecord() {
		return nil
	}
	if len(p.Planned.UnknownContent) == 0 && maps.Equal(p.Baseline.Prior.Objects, p.Planned.Objects) {
		// The apply only recreates the record, as the warning advises.
		return nil
	}
	return noticeOf(topicNoRollbackWithoutRecord,
		` on_not_ready is "rollback", but a rollback needs the component's record, which is lost.`)
}
