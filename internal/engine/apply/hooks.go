package apply

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// withHookSteps returns the changes of a plan, with one change for each step of a hook.
func withHookSteps(p *plan.Plan) []*decide.Change {
	hooks, stamper := p.Preview.Planned.Hooks, p.Preview.Stamper()
	var changes []*decide.Change
	for _, planned := range p.Checked.Changes {
		if planned.Hook == nil && !planned.Rerun {
			changes = append(changes, planned)
			continue
		}
		action, own := planned.Action, false
		for _, hook := range hooks.Steps {
			if hook.Key != planned.Key {
				continue
			}
			step, want := *planned, *planned.Want
			if hook.IsHookWithSharedID() {
				// The apply looks up its type, whose version may differ.
				want = *hook.Want
				want.Type = object.Type{}
			}
			// The digest tells the object of this step from those of earlier ones.
			want.Digest = fmt.Sprintf("%s.%s.%d", stamper.Stamp(hook.Want), runOf(planned, hook.Event), p.Preview.Planned.Revision)
			want.Policies.ApplyOrder = hook.Policies.ApplyOrder
			step.Want, step.Event, step.Rerun, step.Action, step.Drifted = &want, hook.Event, hooks.IsDue(hook), action, false
			if step.Rerun && action == decide.Adopt {
				action = decide.Update // Only the first write adopts the object.
			}
			changes, own = append(changes, &step), own || !hook.IsHookWithSharedID()
		}
		if !own {
			rest := *planned
			rest.Action, rest.Rerun = action, planned.Rerun && planned.Hook == nil
			changes = append(changes, &rest)
		}
	}
	return changes
}

// runOf names the run of a hook for an event. An adopted install hook has run for all of its events, so its
// post-install step must not replace what its pre-install step has adopted.
func runOf(hook *decide.Change, event string) string {
	adoptedEarlier := hook.Recorded != nil && hook.Recorded.Adopted
	if hook.IsInstallTask() && (hook.Action == decide.Adopt || adoptedEarlier) {
		return "adopted"
	}
	return event
}

// runHook applies one hook and waits for it. If it fails, the earlier temporary hooks are deleted, as
// in Helm. They stay after a timeout, because the hook may still need them.
func (r *rollout) runHook(ctx context.Context, step schedule.Step) error {
	hook := step.Changes[0]
	r.sink.Emit(ctx, progress.HookStarted(step.Wave, hook.Key))
	if err := r.write(ctx, step.Changes); err != nil {
		return err
	}
	if !wait.RequiredOfHook(hook) {
		r.unawaited = nil
		r.ledger.Ready(hook)
	}
	err := r.await(ctx, step)
	if notReady, ok := errors.AsType[*fault.NotReadyError](err); !ok || !notReady.Failed || ctx.Err() != nil || len(step.Earlier) == 0 {
		return err
	}
	r.ledger.RepeatHooks(step.Earlier)
	if unsaved := r.ledger.SaveWithRetries(ctx, r.budget); unsaved != nil {
		return errors.Join(err, unsaved)
	}
	return errors.Join(err, r.deleteHooks(ctx, step.Earlier))
}

// endEvent deletes the temporary hooks of an event. The record has to say so before other objects get
// their names.
func (r *rollout) endEvent(ctx context.Context, step schedule.Step) error {
	if err := r.deleteHooks(ctx, step.Changes); err != nil {
		return err
	}
	r.ledger.EndEvent(step.Event)
	return r.ledger.SaveWithRetries(ctx, r.budget)
}

// deleteHooks deletes the objects of hooks one at a time.
func (r *rollout) deleteHooks(ctx context.Context, hooks []*decide.Change) error {
	items := r.ledger.Record().Keys()
	for _, hook := range hooks {
		item, gone := cmp.Or(items[hook.Key], new(record.ItemOf(hook.Want))), r.ledger.Purged
		if hook.IsHookWithSharedID() {
			gone = func(*record.Removal) {} // The entry belongs to the other object.
		}
		if err := r.remover.Run(ctx, []*record.Removal{{Item: *item}}, r.budget.Deadline(), gone); err != nil {
			return err
		}
	}
	return nil
}
