package prune

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// lingering are objects outside the component that are being deleted, and may need its operator for that.
type lingering = map[object.ID]metav1.PartialObjectMetadata

// longestPause limits the time between two reads of lingering objects. They have many types, and each
// read can find others.
const longestPause = 2 * time.Second

// awaitInstances waits for the terminating instances of others whose operator the removals may delete.
func (r *Remover) awaitInstances(ctx context.Context, removals []*record.Removal) error {
	return r.awaitLingering(ctx, func() (lingering, error) { return r.Guard.UnderWay().Leaving(ctx, removals) })
}

// awaitAftermath waits for the instances that the finalizers of a stage have deleted without waiting for them.
func (r *Remover) awaitAftermath(ctx context.Context, stage, remaining []*record.Removal) error {
	if len(remaining) == 0 || !slices.ContainsFunc(stage, func(removal *record.Removal) bool { return removal.Item.Managed }) {
		return nil
	}
	return r.awaitInstances(ctx, remaining)
}

// awaitLingering reads objects until none is left. At the deadline, it names the remaining ones.
func (r *Remover) awaitLingering(ctx context.Context, read func() (lingering, error)) error {
	for pause, told := 100*time.Millisecond, false; ; pause = min(2*pause, longestPause) {
		left, err := read()
		if err != nil || len(left) == 0 {
			return err
		}
		r.JustRead = nil
		remaining := r.deadline.Sub(r.Access.Now())
		if remaining <= 0 {
			return r.stillLingering(left)
		}
		if !told {
			told = true
			r.Sink.Emit(ctx, progress.Waiting("for the deletion of %s", phrase.Listed(namesOf(left))))
		}
		select {
		case <-ctx.Done():
			return fault.InterruptedAt(ctx, r.stillLingering(left))
		case <-time.After(min(pause, remaining)):
		}
	}
}

// namesOf returns the IDs of objects with their finalizers.
func namesOf(left lingering) []string {
	var names []string
	for _, id := range slices.SortedFunc(maps.Keys(left), object.ID.Compare) {
		name := id.String()
		if finalizers := left[id].Finalizers; len(finalizers) > 0 {
			name += " (" + strings.Join(finalizers, ", ") + ")"
		}
		names = append(names, name)
	}
	return names
}

func (r *Remover) stillLingering(left lingering) error {
	return fault.ComponentErrorf(fmt.Sprintf("Custom resources are still terminating after %s", phrase.ShortDuration(r.waited())),
		"An operator has not finished the deletion of %s. The provider removes no finalizer, because the operator may have to "+
			"delete something outside the cluster. Check that the operator works. %s",
		phrase.Listed(namesOf(left)), fault.TerminatingAdvice(slices.MinFunc(slices.Collect(maps.Keys(left)), object.ID.Compare)))
}
