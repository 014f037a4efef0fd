package preview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// The edit of a post- hook lasts from one upgrade to the next, as with Helm. Each upgrade resets it, because the new
// revision may lack the hook, and because a person may have made the edit. Any other write of its object is an upgrade,
// so that the hook does its work again.

// hookEditsToReset returns the keys of the objects that the apply writes because a hook has edited them.
func (d *describer) hookEditsToReset() map[string]bool {
	// An apply that plans again has already recorded its upgrade.
	rec := cmp.Or(d.Baseline.Initial, d.Baseline.Record)
	if len(d.hookEdits) == 0 || !d.Baseline.HasOwnRecord() || !rec.Installed {
		// Another attempt to install repeats no finished install hook.
		return nil
	}

	// A changed file alone must leave the plan empty.
	hasNewInputs := d.stamper.Generation != rec.HookRun.Generation && (len(d.Planned.Hooks.Steps) > 0 || d.hasNewArguments)
	upgrades := d.Planned.Revision > rec.Revision || hasNewInputs

	keys := map[string]bool{}
	items := rec.Keys()
	for _, want := range d.Rendered.Wants {
		item := items[want.Key]
		if item == nil || !hasHookEdit(want, d.hookEdits) {
			continue
		}
		// An object is still scheduled if an upgrade has failed before its write.
		isDue := upgrades || item.Phase == record.Scheduled
		keys[want.Key] = isDue && canBeAppliedAgain(want) && d.writeKeepsData(want)
	}
	return keys
}

// hasHookEdit reports whether a write of an object resets the edit of a hook.
func hasHookEdit(want *component.Want, edits map[string]*record.HookEdit) bool {
	edit := edits[want.Key]
	if edit == nil || want.Hook != nil || want.Policies.Reconcile.WritesOnce() {
		return false
	}
	return slices.ContainsFunc(edit.Fields, func(pointer string) bool {
		return !slices.ContainsFunc(want.Ignored, func(pattern string) bool { return jsonvalue.Covers(pattern, pointer) })
	})
}

// isOfPods reports whether a hook has edited a pod template. edit may be nil.
func isOfPods(edit *record.HookEdit) bool {
	return edit != nil && slices.ContainsFunc(edit.Fields, func(pointer string) bool {
		return jsonvalue.Covers("/spec/template", pointer)
	})
}

// RepairsOfHookEdits returns the objects that the recorded revision writes, although a hook may have edited them.
// Where nothing notes such edits, all drift counts: under Helm, before format 16, and in the reach of a hook that has
// outlived its apply. A stopped component has none, because it must run no hook.
func (p Preview) RepairsOfHookEdits() []*component.Want {
	if !p.Desired.Rendered.Chart || p.Component.Stopped {
		return nil
	}

	edits := p.Baseline.HookEdits()
	rec := cmp.Or(p.Baseline.Initial, p.Baseline.Record)
	lacksNotes := p.Baseline.IsTakingOver() || rec != nil && rec.LacksHookEdits()
	var unwatched decide.HookRights
	for _, hook := range p.startedPostHooks() {
		unwatched = append(unwatched, decide.RightsOf(hook, p.Desired.Rendered.Wants)...)
	}
	if len(edits) == 0 && !lacksNotes && len(unwatched) == 0 {
		return nil
	}

	prior := p.Baseline.Prior
	private := prior.Private.Items()
	unchanged := p.UnchangedInCluster()
	return slices.DeleteFunc(slices.Clone(p.Desired.Rendered.Wants), func(want *component.Want) bool {
		verb := overview.ParseEntry(prior.Changes[want.Key]).Verb
		hasDrifted := want.Hook == nil && (verb == overview.Drifted || verb == overview.Missing)
		mayBeEdited := hasHookEdit(want, edits) || hasDrifted && (lacksNotes || unwatched.AreMeantToEdit(want))

		differs := prior.Objects[want.Key] != p.Planned.Objects[want.Key] && !unchanged[want.Key]
		added := decide.RemovedEdits(want, private[want.Key].Added, p.Baseline.HashKey())
		isWritten := differs || canBeAppliedAgain(want) && areDrift(p.Component, added)
		return !mayBeEdited || !isWritten
	})
}

// startedPostHooks returns the post- hooks that an unfinished apply has started, by key. The same revision only waits
// for them, although they may have done their work.
func (p Preview) startedPostHooks() map[string]*component.Want {
	prior := p.Baseline.Prior
	if prior == nil || len(prior.Private.PendingHooks) == 0 {
		return nil
	}

	private := prior.Private.Items()
	started := map[string]*component.Want{}
	hasEarlierStep := map[string]bool{}
	for _, step := range p.Desired.Rendered.HookSteps() {
		if !slices.Contains(prior.Private.PendingHooks, step.InventoryKey()) {
			continue
		}
		if private[step.Key].Started && !hasEarlierStep[step.Key] && strings.HasPrefix(step.Event, "post-") {
			started[step.Key] = step.Want
		}
		hasEarlierStep[step.Key] = true
	}
	return started
}

// EditsAgain reports whether an upgrade has a post- hook that is meant to edit one of some objects. A hook that an
// unfinished apply has yet to start does not count, because it needs no further upgrade.
func (p Preview) EditsAgain(repaired []*component.Want) bool {
	var run record.HookRun
	if rec := cmp.Or(p.Baseline.Initial, p.Baseline.Record); rec != nil {
		run = rec.HookRun
	}

	rendered := p.Desired.Rendered
	started := p.startedPostHooks()
	for _, step := range rendered.HookSteps() {
		runsAnyway := run.AwaitsHook(step.Key) && started[step.Key] == nil
		runsAgain := strings.HasPrefix(step.Event, "post-") && !step.IsInactiveHook() && !runsAnyway
		if runsAgain && slices.ContainsFunc(repaired, decide.RightsOf(step.Want, rendered.Wants).AreMeantToEdit) {
			return true
		}
	}
	return false
}
