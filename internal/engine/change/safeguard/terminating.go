package safeguard

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Terminating are custom resources that are being deleted, and may need their operator for that.
type Terminating map[object.ID]metav1.PartialObjectMetadata

// LongestPause limits the time between two reads of [Terminating] objects. They have many types, and each
// read can find others.
const LongestPause = 2 * time.Second

// String lists the objects with their finalizers.
func (t Terminating) String() string {
	var names []string
	for _, id := range slices.SortedFunc(maps.Keys(t), object.ID.Compare) {
		name := id.String()
		if finalizers := t[id].Finalizers; len(finalizers) > 0 {
			name += " (" + strings.Join(finalizers, ", ") + ")"
		}
		names = append(names, name)
	}
	return phrase.Listed(names)
}

// Overdue returns the error about a wait that at least one object has outlasted.
func (t Terminating) Overdue(waited time.Duration) error {
	example := slices.MinFunc(slices.Collect(maps.Keys(t)), object.ID.Compare)
	return fault.ComponentErrorf(
		fmt.Sprintf("Custom resources are still terminating after %s", phrase.ShortDuration(waited)),
		"An operator has not finished the deletion of %s. The provider removes no finalizer, because the operator may have to "+
			"delete something outside the cluster. Check that the operator works. %s",
		t, fault.TerminatingAdvice(example, t.String()))
}

// refuseOnceSettled calls refuse for the results of a survey. Instead of refusing, it repeats the survey
// while custom resources are terminating. Their finalizers may delete what blocks, as that of a Flux Kustomization
// deletes its HelmReleases.
func (g Safeguard) refuseOnceSettled(
	ctx context.Context, survey func() ([]scanResult, error), refuse func(context.Context, []scanResult) error,
) error {
	began := g.access.Now()
	deadline := g.deadline
	if deadline.IsZero() {
		deadline = began.Add(g.timeout)
	}

	// terminating and refusal are the findings of the previous survey.
	var terminating Terminating
	var refusal error
	overdue := func() error { return terminating.Overdue(g.access.Now().Sub(began).Round(time.Second)) }

	for pause := 100 * time.Millisecond; ; pause = min(2*pause, LongestPause) {
		waited := len(terminating) > 0
		results, err := survey()
		if err != nil && waited && ctx.Err() != nil {
			// The interruption has hit a survey instead of a pause. What the previous one has found says more.
			return fault.InterruptedWithProblems(ctx, refusal, overdue())
		}
		if err != nil {
			return err
		}

		terminating = terminatingIn(results)
		refusal = refuse(ctx, results)
		remaining := deadline.Sub(g.access.Now())

		// The cases with nothing to wait for come first, so that they cannot end in an error about the deadline.
		switch {
		case refusal == nil, len(terminating) == 0 && !waited:
			// Nothing blocks, or neither this survey nor the previous one has found anything to wait for.
			return refusal
		case len(terminating) == 0:
			continue // The lists are not simultaneous, so the last finalizer may have ended between two of them.
		case remaining <= 0:
			return errors.Join(refusal, overdue())
		case !waited:
			// The wait begins, so tell the user once.
			g.sink.Emit(ctx, progress.Waiting("for the deletion of %s", terminating))
		}

		select {
		case <-ctx.Done():
			return fault.InterruptedWithProblems(ctx, refusal, overdue())
		case <-time.After(min(pause, remaining)):
		}
	}
}

// terminatingIn returns the custom resources that are being deleted, whether their type or their Namespace was read.
func terminatingIn(results []scanResult) Terminating {
	found := Terminating{}
	for _, scan := range results {
		for judged, occupants := range scan.byOutcome {
			for _, o := range occupants {
				// In a Namespace, nothing is judged as awaited, so the deletion timestamp decides.
				isTerminatingCustom := o.DeletionTimestamp != nil && loss.IsCustom(o.id.GroupKind())
				if judged == awaited || isTerminatingCustom {
					found[o.id] = metav1.PartialObjectMetadata{ObjectMeta: o.ObjectMeta}
				}
			}
		}
	}
	return found
}
