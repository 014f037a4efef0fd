package wait

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// readPodsEvery is how often a wait reads the pods of a workload, to find those that are stuck or failing.
const readPodsEvery = 2 * time.Second

// stuckPods is what a wait has done about the stuck pods of a StatefulSet.
type stuckPods struct {
	// lastRead is when the pods were last read.
	lastRead time.Time
	// deleted are the names of the deleted pods. A wait deletes each name once.
	deleted []string
	// advice tells the user to delete the pods that the provider could not delete.
	advice []string
	// forbidden means that a permission is missing, so that another attempt is useless.
	forbidden bool
}

// replaceStuck deletes the stuck pods of a StatefulSet: unready pods of a superseded revision, which Kubernetes never
// replaces. It sends no request while the status rules them out. A failure does not end the wait, because the user can
// still delete the pods.
func (w *Waiter) replaceStuck(ctx context.Context, t *Target) {
	stuck := &t.stuckPods
	// The pods of a StatefulSet that the component only waits for are not ours to delete. Those of a patched one are,
	// because a bad patch may have blocked it.
	if t.Change.Action() == decide.Await || time.Since(stuck.lastRead) < readPodsEvery {
		return
	}
	if !statefulSetOf(t.last).mayBeStuck() {
		// Earlier advice is out of date, for example because the user has deleted the pod.
		stuck.advice = nil
		stuck.forbidden = false
		return
	}
	if stuck.forbidden {
		// The user may not list or delete pods, and the advice from that attempt stands.
		return
	}

	ctx, cancel := context.WithDeadline(ctx, t.Deadline)
	defer cancel()
	stuck.lastRead = time.Now()
	stuck.advice = nil
	pods, err := w.readStuck(ctx, t)
	if isForbidden(err) {
		stuck.forbidden = true
		stuck.advise(
			"The provider has no permission to look for pods of a superseded revision. If one is not ready, delete it:",
			t.Change.ID.Namespace, "NAME",
		)
	}

	for _, pod := range pods {
		// The pod that replaces a deleted one has the same name. This wait leaves it alone, even if it is stuck, too.
		if !slices.Contains(stuck.deleted, pod.Name) {
			w.deleteStuck(ctx, t, pod)
		}
	}
}

// DeleteStuckPods deletes stuck pods in the seconds that a rollback has after Ctrl-C. Other objects recover by themselves,
// but a StatefulSet stays down until its stuck pod is deleted. If the time does not suffice, [Target.StuckLines] has
// the command.
func (w *Waiter) DeleteStuckPods(ctx context.Context, targets []*Target) {
	sets := slices.DeleteFunc(slices.Clone(targets), func(t *Target) bool {
		return t.IsReady() || t.Change.ID.GroupKind() != object.StatefulSetKind
	})
	// The wait calls replaceStuck, which deletes the pods. The targets have its result.
	_ = w.Await(ctx, sets, Options{OutwaitFailures: true})

	for _, t := range sets {
		t.adviseIfBlocked()
	}
}

// adviseIfBlocked tells the user to delete a pod that may block a StatefulSet, unless the wait has dealt with one.
func (t *Target) adviseIfBlocked() {
	set := statefulSetOf(t.last)
	// Until the controller has seen the rollback, the status cannot rule out a stuck pod.
	mayBeBlocked := set.mayBeStuck() || set.Status.ObservedGeneration < set.Generation
	stuck := &t.stuckPods
	isDealtWith := len(stuck.deleted) > 0 || len(stuck.advice) > 0
	if mayBeBlocked && !isDealtWith {
		stuck.advise("If a pod of the failed update is not ready, Kubernetes does not replace it. Delete that pod:",
			t.Change.ID.Namespace, "NAME")
	}
}

// readStuck returns the stuck pods of a StatefulSet.
func (w *Waiter) readStuck(ctx context.Context, t *Target) ([]*corev1.Pod, error) {
	pods, err := diagnosis.ListPods(ctx, w.Access, t.Change.ID.Namespace, diagnosis.SelectorOf(t.last))
	pods = statefulSetOf(t.last).stuckAmong(pods)
	if err != nil || len(pods) == 0 {
		return nil, err
	}

	// The watch can lag behind, and the pods may belong to a revision that it has not reported yet.
	live, err := w.Access.Get(ctx, t.Change.Type, t.Change.ID)
	return statefulSetOf(live).stuckAmong(pods), err
}

// deleteStuck deletes a pod as the user who writes the StatefulSet. The request requires the UID and the
// version that were read, because the pod may have become ready since then.
func (w *Waiter) deleteStuck(ctx context.Context, t *Target, pod *corev1.Pod) {
	read := &unstructured.Unstructured{}
	read.SetNamespace(pod.Namespace)
	read.SetName(pod.Name)
	read.SetUID(pod.UID)
	read.SetResourceVersion(pod.ResourceVersion)

	stuck := &t.stuckPods
	id := object.ID{Kind: object.PodKind.Kind, Namespace: pod.Namespace, Name: pod.Name}
	err := w.Access.Cluster.DeleteUnchanged(ctx, cluster.PodType, read, cluster.Background)
	switch {
	case err == nil:
		stuck.deleted = append(stuck.deleted, pod.Name)
		w.Sink.Emit(ctx, progress.PodDeleted(id.String(), t.Change.ID.String()))
	case isUpToUser(ctx, err):
		stuck.forbidden = isForbidden(err)
		why := fmt.Sprintf("Pod %s belongs to a superseded revision, and blocks the update. The provider could not delete it: %s. "+
			"Delete it yourself:", pod.Name, w.Access.ServerText(id, err))
		stuck.advise(why, pod.Namespace, pod.Name)
		w.Sink.Emit(ctx, progress.Waiting("for %s, which the provider could not delete: %s",
			id, deleteCommand(pod.Namespace, pod.Name)))
	}
}

// isUpToUser reports whether the user has to delete a stuck pod after the provider's attempt has failed. That is not so
// if the pod is gone or has changed, or if the wait has just ended.
func isUpToUser(ctx context.Context, err error) bool {
	return ctx.Err() == nil && !cluster.IsGone(err) && cluster.ReasonOf(err) != cluster.Conflict
}

func (stuck *stuckPods) advise(why, namespace, pod string) {
	stuck.advice = append(stuck.advice, "   "+why, "     "+deleteCommand(namespace, pod))
}

// deleteCommand returns the command with which the user deletes a pod. It has --wait=false, because kubectl can
// mistake the new pod of the same name for the deleted one, and then never ends.
func deleteCommand(namespace, pod string) string {
	return fmt.Sprintf("kubectl delete pod %s --namespace %s --wait=false", pod, namespace)
}

func isForbidden(err error) bool { return err != nil && cluster.ReasonOf(err) == cluster.Forbidden }

// StuckLines returns lines about the stuck pods that the wait could not delete, with the command for each.
func (t *Target) StuckLines() []string { return t.stuckPods.advice }
