package apply

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// withHookSteps returns the changes of a plan, with one change for each step of a hook. A plan has one change for each
// object, but a hook for pre-install and post-install runs twice.
func withHookSteps(p *plan.Plan) []*decide.Change {
	hooks := p.Preview.Planned.Hooks
	stamper := p.Preview.Stamper()

	var changes []*decide.Change
	for _, planned := range p.Checked.Changes {
		if planned.Hook == nil && !planned.HookStep.Rerun {
			// This is a regular object. Rerun would mean that a hook with the same ID writes it, too.
			changes = append(changes, planned)
			continue
		}

		// rest is what remains to do after the steps so far.
		rest := *planned
		// isAmongSteps says whether one of the steps is the planned object itself, and not only a hook with its ID.
		isAmongSteps := false
		for _, hook := range hooks.Steps {
			if hook.Key != planned.Key {
				continue
			}

			want := *planned.Want
			if hook.IsHookWithSharedID() {
				// A chart can have a hook with the kind and name of another object. That hook has a manifest of its
				// own. The apply looks up its type, whose version may differ.
				want = *hook.Want
				want.Type = object.Type{}
			}

			// The digest tells the object of this step from those of earlier ones.
			want.Digest = fmt.Sprintf("%s.%s.%d",
				stamper.Stamp(hook.Want), runNameOf(planned, hook.Event), p.Preview.Planned.Revision)
			want.Policies.ApplyOrder = hook.Policies.ApplyOrder

			// A step that an earlier attempt has finished is not due.
			isDue := hooks.IsDue(hook)
			changes = append(changes, rest.SplitOffHookStep(&want, hook.Event, isDue))
			isAmongSteps = isAmongSteps || !hook.IsHookWithSharedID()
		}

		// If no step is the object itself, it needs a change of its own. It may be a hook that does not run in this
		// apply. Or it is a regular object that shares its ID with a pre- hook. Only the latter keeps Rerun, so that
		// the apply reads it again after that hook has changed or deleted it.
		if !isAmongSteps {
			rest.HookStep.Rerun = planned.HookStep.Rerun && planned.Hook == nil
			changes = append(changes, &rest)
		}
	}
	return changes
}

// runNameOf names the run of a hook for an event, as a part of its digest. An adopted install hook has run for all of
// its events, so its post-install step must not replace what its pre-install step has adopted.
func runNameOf(hook *decide.Change, event string) string {
	adoptedEarlier := hook.Recorded != nil && hook.Recorded.Adopted
	if hook.IsInstallTask() && (hook.Action() == decide.Adopt || adoptedEarlier) {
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
		// As in Helm, a hook such as a Deployment or a PVC is not waited for. It may need a later hook to become
		// ready.
		r.unawaited = nil
		r.ledger.Ready(hook)
	}

	err := r.await(ctx, step)

	if !deletesEarlierHooks(ctx, step, err) {
		return err
	}

	// The record must say first that they are due again. Otherwise, the next run could repeat the failed Job without
	// its ServiceAccount.
	r.ledger.RepeatHooks(step.Earlier)
	if saveErr := r.ledger.Save(ctx); saveErr != nil {
		return errors.Join(err, saveErr)
	}
	return errors.Join(err, r.deleteHooks(ctx, step.Earlier))
}

// deletesEarlierHooks reports whether the wait for a hook has ended with its failure, and temporary hooks have run
// before it. They stay after its success, a timeout or Ctrl-C.
func deletesEarlierHooks(ctx context.Context, step schedule.Step, waitErr error) bool {
	notReady, isNotReady := errors.AsType[*fault.NotReadyError](waitErr)
	hasFailed := isNotReady && notReady.Failed
	return hasFailed && ctx.Err() == nil && len(step.Earlier) > 0
}

// endEvent deletes the temporary hooks of an event, such as those with the delete policy hook-succeeded. The record
// has to say so before other objects get their names.
func (r *rollout) endEvent(ctx context.Context, step schedule.Step) error {
	if err := r.deleteHooks(ctx, step.Changes); err != nil {
		return err
	}
	r.ledger.EndEvent(step.Event)
	return r.ledger.Save(ctx)
}

// deleteHooks deletes the objects of hooks one at a time, and records them as completed.
func (r *rollout) deleteHooks(ctx context.Context, hooks []*decide.Change) error {
	items := r.ledger.Record().Keys()
	for _, hook := range hooks {
		// If the inventory has no entry with the hook's key, its manifest says what to delete.
		item := cmp.Or(items[hook.Key], new(record.ItemOf(hook.Want)))
		onDeleted := r.ledger.Purged
		if hook.IsHookWithSharedID() {
			// The chart has another object with the same kind and name. The entry is that object's, and must not
			// change.
			onDeleted = func(*leave.Fate) {}
		}

		removals := leave.Fates{{Item: *item}}
		if err := r.remover.Run(ctx, removals, r.budget.Deadline(), onDeleted); err != nil {
			return err
		}
	}
	return nil
}
