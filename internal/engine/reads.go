package engine

import (
	"context"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// recentReads holds the API server's responses to the last refresh or plan of each component, so that the step which
// follows at once need not send the same requests.
type recentReads struct{ byComponent sync.Map }

// readsLifetime is how long the answers that a step has got are used by the next one. Terraform plans
// a component right after its refresh, and applies it right after it has repeated the plan.
const readsLifetime = 2 * time.Second

// keep returns a context for a step that reads a component. When the step is over, it must call
// done, which keeps the answers for the next step.
func (r *recentReads) keep(ctx context.Context, id component.Identity) (_ context.Context, done func()) {
	reads := &cluster.Reads{}
	return reads.Keep(ctx), func() {
		r.byComponent.Store(id, reads)
		time.AfterFunc(readsLifetime, func() { r.byComponent.CompareAndDelete(id, reads) })
	}
}

// reuse returns a context for a step that reads a component again. It uses the answers that the
// step before has got. ok is false if there are none, or if they are too old.
func (r *recentReads) reuse(ctx context.Context, id component.Identity) (_ context.Context, ok bool) {
	reads, ok := r.byComponent.LoadAndDelete(id)
	if !ok {
		return ctx, false
	}
	return reads.(*cluster.Reads).Use(ctx), true
}

// forget drops the responses about a component that an apply or a deletion has changed.
func (r *recentReads) forget(id component.Identity) { r.byComponent.Delete(id) }
