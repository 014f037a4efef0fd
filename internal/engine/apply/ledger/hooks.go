package ledger

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// EndEvent records that nothing is left to do for the hooks of an event.
func (l *Ledger) EndEvent(event string) {
	l.record.HookRun.Finish(event)
	// The record has two lists: HookRun for the events of an apply, and HooksDone for those of a deletion.
	if slices.ContainsFunc(l.record.Hooks, func(hook record.Hook) bool { return hook.Event == event }) {
		l.record.HooksDone = append(l.record.HooksDone, event)
	}
}

// RepeatHooks records that temporary hooks are deleted before their event has ended. The next run
// creates them again, except for Jobs and Pods, which have done their work.
func (l *Ledger) RepeatHooks(hooks []*decide.Change) {
	run := &l.record.HookRun
	for _, hook := range hooks {
		// ServesHooks selects the temporary hooks that are no Job or Pod, such as the ServiceAccount of a Job.
		if !hook.ServesHooks() {
			continue
		}

		// The record keeps the progress in two places. AdvanceHook is for a hook of a deletion, and ignores all others.
		// For an apply, run.Pending lists the unfinished events and their steps, so the hook's step is added to it
		// again.
		l.record.AdvanceHook(hook.HookStep.Event, hook.Key, record.HookDue)
		if slices.Contains(run.Pending, hook.HookStep.Event) {
			run.Pending = append(run.Pending, record.HookStep(hook.HookStep.Event, hook.Key))
		}
	}
}
