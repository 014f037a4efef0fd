package apply

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// warnOfDeletedPod is a [progress.Subscriber]. No plan announces the deletion of a stuck pod, so the
// result has to name it.
func (r *runner) warnOfDeletedPod(_ context.Context, e progress.Event) {
	if e.Kind == progress.KindPodDeleted {
		r.warnings = append(r.warnings, fault.Warning{
			Title: fmt.Sprintf("A stuck pod of component %s was deleted", e.Component),
			Lines: []string{" " + e.Note + "."},
		})
	}
}
