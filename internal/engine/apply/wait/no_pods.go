package wait

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// AwaitNoPods waits until the pods of a stopped workload are gone. If some remain at the deadline,
// it returns [ErrNotReady] with a target that names them. Without permission to list pods, it does not
// wait.
func (w *Waiter) AwaitNoPods(ctx context.Context, change *decide.Change) (*Target, error) {
	id := change.ID
	selector := diagnosis.SelectorOf(change.Object)
	if selector == "" {
		// An empty selector would match all pods of the namespace.
		return nil, nil
	}

	pods, err := diagnosis.ListPods(ctx, w.Access, id.Namespace, selector)
	if cluster.ReasonOf(err) == cluster.Forbidden {
		w.Sink.Emit(ctx, progress.Waiting("only for the status of %s: no permission to list its pods", id))
		return nil, nil
	}

	// RemainingPods leaves out the pods of other workloads, and ended ones that Kubernetes keeps, such as evicted pods.
	remaining := diagnosis.RemainingPods(id, pods)
	if err != nil || len(remaining) == 0 {
		return nil, w.Access.ConnectionError(err) // It passes nil on.
	}

	w.Sink.Emit(ctx, progress.Waiting("until the pods of %s are gone", id))
	t, _ := w.Target(ctx, change, nil) // Without a live object, it cannot fail.
	untilDeadline, cancel := context.WithDeadline(ctx, t.Deadline)
	defer cancel()

	// Only the pods that were found above count. The selector can also match pods of others.
	areGone := func(found []metav1.PartialObjectMetadata) bool {
		exists := map[types.UID]bool{}
		for _, pod := range found {
			exists[pod.UID] = true
		}
		remaining = slices.DeleteFunc(remaining, func(pod *corev1.Pod) bool { return !exists[pod.UID] })
		return len(remaining) == 0
	}
	err = w.Access.ProviderCluster().AwaitMetadata(untilDeadline, cluster.PodType, id.Namespace, selector, areGone)
	if err == nil || cluster.IsLoggedOut(err) {
		return nil, w.Access.ConnectionError(err)
	}

	// The deadline or an interruption has ended the wait.
	t.Result = status.Result{State: status.InProgress, Message: diagnosis.TerminatingPods(remaining)}
	return t, ErrNotReady
}
