package ledger

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/decide"
)

// BeginEvent enters that the deletion has come to the hooks of an event.
func (l *Ledger) BeginEvent(event string) {
	for i := range l.record.Hooks {
		if hook := &l.record.Hooks[i]; hook.Event == event && hook.Progress == "" {
			hook.Progress = record.HookDue
		}
	}
}

// EndEvent enters that nothing is left to do for the hooks of an event.
func (l *Ledger) EndEvent(event string) {
	l.finish(event)
	if slices.ContainsFunc(l.record.Hooks, func(hook record.Hook) bool { return hook.Event == event }) {
		l.record.HooksDone = append(l.record.HooksDone, event)
	}
}

// RepeatHooks enters that temporary hooks are deleted before their event has ended. The next run
// creates them again, except for Jobs and Pods, which have done their work.
func (l *Ledger) RepeatHooks(hooks []*decide.Change) {
	run := &l.record.HookRun
	for _, hook := range hooks {
		if !hook.ServesHooks() {
			continue
		}
		l.advance(hook, record.HookDue)
		if slices.Contains(run.Pending, hook.Event) {
			run.Pending = append(run.Pending, record.HookStep(hook.Event, hook.Key))
		}
	}
}

// advance enters the progress of a hook of the deletion. It ignores all other objects.
func (l *Ledger) advance(change *decide.Change, progress record.HookProgress) {
	for i := range l.record.Hooks {
		if hook := &l.record.Hooks[i]; hook.Event == change.Event && hook.Key == change.Key {
			hook.Progress = progress
		}
	}
}

func (l *Ledger) finish(step string) {
	l.record.HookRun.Pending = slices.DeleteFunc(l.record.HookRun.Pending, func(pending string) bool { return pending == step })
}
