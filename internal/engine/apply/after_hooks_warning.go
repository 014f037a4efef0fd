package apply

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// warnOfDownWorkloads names the workloads that stay down after the hooks, for example because their manifests have no
// replicas. A failed apply warns, too, because the next one no longer knows that they had pods.
func (r *runner) warnOfDownWorkloads(ctx context.Context, failure error) {
	if cluster.IsUnreachable(failure) {
		// The workloads cannot be read without the API server.
		return
	}

	stopped, deleted, err := r.findStillDown(ctx)
	if err != nil {
		// The read fails after Ctrl-C, for example. The workloads then count as they were right after the hooks.
		stopped = r.hookEffects.stopped
	}

	isFinal := err == nil && r.isUpdateOver(failure)
	lines := downWorkloadLines(stopped, deleted, isFinal)
	if len(lines) == 0 {
		return
	}

	r.warnings = append(r.warnings, fault.Warning{
		Title: fmt.Sprintf("Component %s has %s down after its hooks",
			r.plan.Preview.Component, phrase.Counted(len(lines), "workload", "workloads")),
		Lines: append(lines,
			" These workloads had pods before the hooks. The provider starts a workload again only if it manages its replicas, "+
				"and its wave follows the hooks. To start a stopped workload when the migration is over, run its command with the number of pods."),
	})
}

// isUpdateOver reports whether the apply has succeeded or was rolled back. No unfinished update remains then that
// would bring a workload back.
func (r *runner) isUpdateOver(failure error) bool { return failure == nil || r.rolledBack != nil }

// downWorkloadLines returns a line about each workload that only the user can bring back. isFinal says that the
// workloads are known to be down, and that the update is over.
func downWorkloadLines(stopped, deleted []*decide.Change, isFinal bool) []string {
	var lines []string
	for _, change := range stopped {
		// fixed is false if the provider never sets the replicas, as with an autoscaler. Then the user has to.
		replicas, fixed := change.FixedReplicas()
		// Replicas that the provider does set only need a warning if the update is over. After a failure, the next
		// apply still sets them. A manifest with "replicas: 0" asks for the stop.
		lacksFixedReplicas := isFinal && replicas > 0
		if !fixed || lacksFixedReplicas {
			lines = append(lines, fmt.Sprintf(" %s   %s", change.ID, fault.ScaleCommand(change.ID, "NUMBER")))
		}
	}
	for _, change := range deleted {
		// The apply does not create an unchanged workload again if, for example, its PVCs have gone with it.
		if isFinal && change.Action() == decide.Keep {
			lines = append(lines,
				fmt.Sprintf(" %s   no longer exists. Check its data before the next apply creates it.", change.ID))
		}
	}

	return lines
}
