// Package wait watches objects until they are ready, and explains why they are not. Applies, hooks
// and rollbacks use the same [Waiter]. Its only write deletes a pod that blocks the update of a
// StatefulSet.
//
// # Waits for a status
//
// A recreated StatefulSet can get the "observedGeneration" of the one that it replaces. An apply that changes
// such a StatefulSet waits up to 10 seconds for a new status.
//
// An update may have ended the pause of a custom resource, so its operator gets up to 10 seconds to say so.
// So do the known operators whose status may still describe the former spec.
//
// The wait for the first condition of a custom resource takes at most three quarters of the remaining time,
// and never fails an apply.
//
// # Where to look
//
//   - When is a rollout hopeless? pod_failures.go, kube/status/recoverable.go.
//   - What does the terminal say about a wait? status_line.go.
package wait

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Waiter waits for objects of one component.
type Waiter struct {
	Access    *session.Access
	Component component.Identity
	Owner     component.Owner
	Budget    *retry.Budget
	Sink      progress.Sink
	// PodFailureTimeout is that of the component.
	PodFailureTimeout time.Duration
}

// Options adjust one wait.
type Options struct {
	// Wave is the wave that progress events name.
	Wave progress.Wave
	// Later counts the objects of the wave that later steps apply or wait for.
	Later int
	// OutwaitFailures continues to wait for objects that have failed. It is for rollbacks.
	OutwaitFailures bool
	// Vanished recreates an object that others have deleted. It returns the new target, or nil if there
	// is no need to wait. Without this function, the wait continues until the deadline.
	Vanished func(context.Context, *decide.Change) (*Target, error)
	// tell emits the status of the wait.
	tell func()
}

// ErrNotReady means that an object has failed, or that the wait has ended before it was ready.
var ErrNotReady = errors.New("objects are not ready")

// Await waits until all targets are ready, and sets the last status in each of them.
func (w *Waiter) Await(ctx context.Context, targets []*Target, options Options) error {
	pending := make(map[object.ID]*Target, len(targets))
	for _, t := range targets {
		if t.HasFailed() && !options.OutwaitFailures {
			return ErrNotReady
		}
		pending[t.Change.ID] = t
		t.startGrace(w.Access.OperatorGrace)
	}
	if len(pending) == 0 {
		return nil
	}
	defer w.keepJobLogs(ctx, targets)()
	waiting, end := context.WithCancel(ctx)
	defer end()
	line := &statusLine{waiter: w, targets: targets, options: options, began: time.Now()}
	options.tell = func() { line.tell(waiting) }
	options.tell()
	for len(pending) > 0 {
		err := w.watch(ctx, pending, options)
		if errors.Is(err, errOverwritten) {
			continue
		}
		if err != nil || len(pending) == 0 {
			return err
		}
		if ctx.Err() != nil {
			return ErrNotReady
		}
		if !endGrace(pending) && time.Until(soonest(pending)) <= 0 {
			return ErrNotReady
		}
	}
	return nil
}

// watch follows the pending targets until all are ready, or until the first one is due.
func (w *Waiter) watch(ctx context.Context, pending map[object.ID]*Target, options Options) error {
	watching, end := context.WithCancelCause(ctx)
	objects := make([]observe.Watched, 0, len(pending))
	for id, t := range pending {
		t.seen = false
		objects = append(objects, observe.Watched{ID: id, Version: t.Change.Type.GVK.Version, Others: t.isOthers() || t.overwritten})
	}
	events := observe.Watch(watching, w.Access, w.Owner, objects)
	defer observe.Drain(func() { end(nil) }, events)
	return w.follow(ctx, events, func() { end(context.DeadlineExceeded) }, pending, options)
}

// reportEvery is how often the log lists the objects that an apply waits for.
const reportEvery = 10 * time.Second

// follow reads the events of a watch until no target is pending, or until the watch ends. When the first
// target is due, it calls timeOut, which ends the watch after a last read.
func (w *Waiter) follow(
	ctx context.Context, events <-chan cluster.Event, timeOut func(), pending map[object.ID]*Target, options Options,
) error {
	report := time.NewTicker(reportEvery)
	defer report.Stop()
	look := time.NewTicker(lookEvery / 2)
	defer look.Stop()
	for timedOut := false; len(pending) > 0; {
		var due <-chan time.Time
		if !timedOut {
			due = time.After(time.Until(soonest(pending)))
		}
		select {
		case <-report.C:
			w.Sink.Emit(ctx, progress.Unready(options.Wave, statuses(pending)))
		case <-look.C:
			if err := w.lookAtPods(ctx, pending, options); err != nil {
				return err
			}
			if options.tell != nil {
				options.tell()
			}
			// A look can take longer than the pause, which would leave no time for the events.
			look.Reset(lookEvery / 2)
		case <-due:
			timedOut = true
			timeOut()
		case e, ok := <-events:
			if !ok {
				return nil
			}
			if err := w.handle(ctx, e, pending, options); err != nil {
				return err
			}
		}
	}
	return nil
}

// lookAtPods deals with the pods that keep targets from becoming ready.
func (w *Waiter) lookAtPods(ctx context.Context, pending map[object.ID]*Target, options Options) error {
	for _, t := range pending {
		w.replaceStuck(ctx, t)
		if options.OutwaitFailures {
			continue
		}
		w.failHopeless(ctx, t)
		if t.HasFailed() {
			return ErrNotReady
		}
	}
	return nil
}

// handle updates the pending targets with an event, and drops those that are ready.
func (w *Waiter) handle(ctx context.Context, e cluster.Event, pending map[object.ID]*Target, options Options) error {
	switch e.Type {
	case cluster.Refused:
		return w.Access.ConnectionError(fmt.Errorf("watching the objects of component %s: %w", w.Component, e.Err))
	case cluster.Synced:
		return w.findUnseen(ctx, pending, options)
	}
	t := pending[e.ID]
	if t == nil {
		return nil
	}
	t.seen = true
	switch live := e.Object; {
	case live != nil:
		t.see(live)
		w.replaceStuck(ctx, t)
	case t.isOthers():
		t.last, t.Result = nil, absent
	default:
		return w.findLost(ctx, t, pending, options)
	}
	if t.HasFailed() && !options.OutwaitFailures {
		return ErrNotReady
	}
	if t.IsReady() {
		delete(pending, t.Change.ID)
	}
	return nil
}

// findUnseen handles the targets that were deleted, or have lost their label, before the start of the watch.
func (w *Waiter) findUnseen(ctx context.Context, pending map[object.ID]*Target, options Options) error {
	for _, t := range pending {
		if t.seen || t.isOthers() || ctx.Err() != nil {
			continue
		}
		live, err := w.Access.Get(ctx, t.Change.Type, t.Change.ID)
		if err == nil && live == nil {
			err = recreate(ctx, t, pending, options)
		}
		if err != nil {
			return err
		}
		if !t.overwritten && w.stillOwns(ctx, t, live) {
			t.overwritten = true
			return errOverwritten
		}
	}
	return nil
}

// errOverwritten ends a watch, so that the next one also looks for a target by name.
var errOverwritten = errors.New("a controller has overwritten the label of an object")

// findLost handles a target that has left the watch: it was deleted, or has lost its label. If a read fails, the
// attempt to recreate the object finds out whether it exists.
func (w *Waiter) findLost(ctx context.Context, t *Target, pending map[object.ID]*Target, options Options) error {
	if t.last != nil { // Only its UID can show that the live object is the same one.
		if live, _ := w.Access.Get(ctx, t.Change.Type, t.Change.ID); w.stillOwns(ctx, t, live) {
			t.overwritten = true
			return errOverwritten
		}
	}
	return recreate(ctx, t, pending, options)
}

// stillOwns reports whether a live object is known to be the target, and to belong to the component.
func (w *Waiter) stillOwns(ctx context.Context, t *Target, live *unstructured.Unstructured) bool {
	if t.last == nil || t.Change.IsOwnedByOthers() {
		return false
	}
	ours, _ := record.StillOwns(ctx, w.Access, w.Owner, t.last, live)
	return ours
}

// mostVanished is how often an object is recreated if others delete it during the wait.
const mostVanished = 3

// recreate lets the caller recreate an object that others have deleted.
func recreate(ctx context.Context, t *Target, pending map[object.ID]*Target, options Options) error {
	if options.Vanished == nil {
		return nil
	}
	t.vanished++
	if t.vanished > mostVanished {
		return &fault.ObjectError{ID: t.Change.ID, Origin: t.Change.Origin, Title: "Object is deleted repeatedly",
			Err:    fmt.Errorf("something else deleted it %d times while the provider waited for it", t.vanished),
			Advice: "Find out which controller or tool deletes the object. Then run terraform apply again."}
	}
	next, err := options.Vanished(ctx, t.Change)
	switch {
	case err != nil:
		return err
	case next == nil:
		delete(pending, t.Change.ID)
		t.Result = status.Result{State: status.Ready}
	default:
		t.UID, t.Result, t.last, t.Deadline = next.UID, next.Result, next.last, next.Deadline
	}
	return nil
}

// statuses returns each target with the reason why it is not ready.
func statuses(pending map[object.ID]*Target) []string {
	var lines []string
	for id, t := range pending {
		lines = append(lines, fmt.Sprintf("%s (%s)", id, strings.TrimSuffix(t.Result.Message, ".")))
	}
	return lines
}

// soonest returns when the first of the targets has to be ready.
func soonest(pending map[object.ID]*Target) time.Time {
	var first time.Time
	for _, t := range pending {
		if first.IsZero() || t.due().Before(first) {
			first = t.due()
		}
	}
	return first
}
