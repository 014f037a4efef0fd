package schedule

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// event contains the hooks of one event in their order.
type event struct {
	name  string
	hooks []*decide.Change
	// hasOwnStep is true for the hooks that run one at a time, and false for those that are skipped or join a wave.
	hasOwnStep map[*decide.Change]bool
}

// eventsOf returns the Helm events of some changes, and the objects that are applied in waves. A hook joins a wave if
// it has the annotation apply-order or depends-on, or if another object depends on it.
func eventsOf(changes []*decide.Change) (events []event, inWaves []*decide.Change) {
	needed := dependenciesOf(changes)
	for _, change := range changes {
		// Every ordinary object joins a wave. A skipped hook, such as an install hook in an upgrade, gets no step.
		inWave := change.JoinsWave(needed[change.ID])
		if inWave && !change.IsSkippedHook() {
			inWaves = append(inWaves, change)
		}

		if change.HookStep.Event == "" {
			// The object is no hook, or has no event in this apply.
			continue
		}
		at := slices.IndexFunc(events, func(e event) bool { return e.name == change.HookStep.Event })
		if at < 0 {
			at = len(events)
			events = append(events, event{
				name:       change.HookStep.Event,
				hasOwnStep: map[*decide.Change]bool{},
			})
		}
		events[at].hooks = append(events[at].hooks, change)
		events[at].hasOwnStep[change] = !inWave && !change.IsSkippedHook()
	}

	for _, e := range events {
		slices.SortStableFunc(e.hooks, func(a, b *decide.Change) int { return component.CompareHooks(a.Want, b.Want) })
	}
	return events, inWaves
}

// addHooks adds the hooks of the current order. The record is saved after each, so that an interrupted
// apply continues with the next one.
func (b *builder) addHooks() {
	for _, e := range b.events {
		for i, hook := range e.hooks {
			// The hook joins a wave, is skipped, or runs at another apply-order.
			if !e.hasOwnStep[hook] || hook.Policies.ApplyOrder != b.wave.Order {
				continue
			}

			// The progress of a hook counts the hooks of its event, instead of the waves.
			position := b.wave
			position.Event = e.name
			position.Number = i + 1
			position.Total = len(e.hooks)

			b.addIfAny(Read, []*decide.Change{hook}, isUnreadable)
			b.steps = append(b.steps, Step{
				Kind:    RunHook,
				Wave:    position,
				Changes: []*decide.Change{hook},
				Earlier: temporaryHooks(e.hooks[:i]),
			})
			if hook.ID.GroupKind() == crd.Kind {
				// The next hook may be a custom resource of this CRD.
				b.add(Discover)
			}
			b.add(Save)
		}
	}
}

// endEvents ends the events whose last hook has the current order. Like Helm, it deletes the last
// hook first.
func (b *builder) endEvents() {
	for _, e := range b.events {
		lastHook := e.hooks[len(e.hooks)-1]
		if lastHook.Policies.ApplyOrder == b.wave.Order {
			deleted := temporaryHooks(e.hooks)
			slices.Reverse(deleted)
			b.steps = append(b.steps, Step{Kind: EndEvent, Wave: b.wave, Event: e.name, Changes: deleted})
		}
	}
}

// temporaryHooks returns the hooks that are deleted at the end of their event, as with hook-succeeded.
func temporaryHooks(hooks []*decide.Change) []*decide.Change {
	return slices.DeleteFunc(slices.Clone(hooks), func(hook *decide.Change) bool { return !hook.IsTemporary() })
}
