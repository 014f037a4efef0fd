package prune

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// terminating returns an error for each object that still exists at the deadline, with the reason.
func (r *Remover) terminating(ctx context.Context, waiting map[object.ID]*terminatingObject) error {
	ctx, cancel := context.WithTimeout(ctx, diagnosis.ExplainTime)
	defer cancel()
	var problems []error
	for _, id := range slices.SortedFunc(maps.Keys(waiting), object.ID.Compare) {
		last := waiting[id].last
		text := strings.Join(append([]string{diagnosis.WhyTerminating(id, last)}, diagnosis.TerminatingInside(ctx, r.Access, id, last)...), "\n")
		problems = append(problems, &fault.ObjectError{
			ID: id, Title: fmt.Sprintf("Object is still terminating after %s", phrase.ShortDuration(r.waited())), Err: errors.New(text),
			Advice: fault.TerminatingAdvice(id, text),
		})
	}
	return errors.Join(problems...)
}

// tellTerminating tells a terminal how many objects still exist, and why the first one does.
func (r *Remover) tellTerminating(ctx context.Context, waiting map[object.ID]*terminatingObject) {
	if r.Sink.HasTerminal() {
		id := slices.MinFunc(slices.Collect(maps.Keys(waiting)), object.ID.Compare)
		r.Sink.Emit(ctx, progress.Pending("waiting for the deletion of %s. %s: %s",
			phrase.Counted(len(waiting), "object", "objects"), id, diagnosis.WhyTerminating(id, waiting[id].last)))
	}
}

// waited returns how long the deletion has taken. The whole operation may have run out of time before it has.
func (r *Remover) waited() time.Duration {
	return min(r.Timeout, r.Access.Now().Sub(r.deadline.Add(-r.Timeout)).Round(time.Second))
}
