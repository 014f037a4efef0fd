package wait

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// logsEvery is how often the logs of a Job are read while it may lose them.
const logsEvery = 2 * time.Second

// keepJobLogs notes the logs of the Jobs that lose their pods when they fail. Call stop before you
// explain the targets.
func (w *Waiter) keepJobLogs(ctx context.Context, targets []*Target) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var readers parallel.WaitGroup
	for _, t := range targets {
		if job := t.last; job != nil && losesPods(job) {
			readers.Go(func() { w.keepLogs(ctx, t, job.GetNamespace(), diagnosis.SelectorOf(job)) })
		}
	}

	return func() {
		cancel()
		readers.Wait()
	}
}

// keepLogs reads the logs of the selected pods until the context ends, or until a list of the pods fails.
func (w *Waiter) keepLogs(ctx context.Context, t *Target, namespace, selector string) {
	tick := time.NewTicker(logsEvery)
	defer tick.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}

		pods, err := diagnosis.ListPods(ctx, w.Access, namespace, selector)
		if err != nil {
			return // The explanation reports missing permissions.
		}
		// A description without a log, as after the deletion of the pods, must not replace one that has it.
		if lines, quoted := diagnosis.DescribePods(ctx, w.Access, pods); quoted {
			t.lastPods = lines
		}
	}
}

// losesPods reports whether an object is a Job whose pods can still run when it fails: at its deadline, or after too
// many restarts in place. Kubernetes deletes such pods, and their logs with them.
func losesPods(obj *unstructured.Unstructured) bool {
	_, hasDeadline, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "activeDeadlineSeconds")
	policy, _, _ := unstructured.NestedString(obj.Object, "spec", "template", "spec", "restartPolicy")
	restartsInPlace := policy == string(corev1.RestartPolicyOnFailure)
	return obj.GroupVersionKind().GroupKind() == object.JobKind && (hasDeadline || restartsInPlace)
}
