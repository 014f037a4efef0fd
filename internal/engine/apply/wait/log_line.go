package wait

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// podCause is what kept the new pods of a target from running when a wait last read them.
type podCause struct {
	text   string
	readAt time.Time
}

// readPods returns the [newPods] of a target, and notes their cause for the log.
func (w *Waiter) readPods(ctx context.Context, t *Target) []*corev1.Pod {
	pods := newPods(ctx, w.Access, t)
	t.cause.readAt = time.Now()
	// A read that has timed out finds no pods, and must not erase the known cause.
	if ctx.Err() == nil {
		t.cause.text = diagnosis.PodCause(pods)
	}
	return pods
}

// logUnready logs the pending targets with their reasons. That is all that a pipeline sees of a wait.
//
// A line reads only the pods of the target whose cause is the oldest, so that its cost does not grow with the
// component. The other causes come from earlier lines, and from [Waiter.failHopeless].
func (w *Waiter) logUnready(ctx context.Context, pending map[object.ID]*Target, wave progress.Wave) {
	targets := slices.Collect(maps.Values(pending))
	oldest := slices.MinFunc(targets, func(a, b *Target) int { return a.cause.readAt.Compare(b.cause.readAt) })

	brief, cancel := context.WithTimeout(ctx, readPodsEvery)
	defer cancel()
	w.readPods(brief, oldest)

	statuses := make([]string, len(targets))
	for i, t := range targets {
		reason := strings.TrimSuffix(t.Result.Message, ".")
		if t.cause.text != "" {
			reason += "; " + t.cause.text
		}
		statuses[i] = fmt.Sprintf("%s (%s)", t.Change.ID, reason)
	}
	w.Sink.Emit(ctx, progress.Unready(wave, statuses))
}
