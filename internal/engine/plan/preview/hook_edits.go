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

// RepairsOfHookEdits returns the objects that the recorded revision writes, although a hook has edited them. Helm does
// not note such edits, so in a takeover, all drift counts. A stopped component has none, because it must run no hook.
func (p Preview) RepairsOfHookEdits() []*component.Want {
	edits := p.Baseline.HookEdits()
	if !p.Desired.Rendered.Chart || p.Component.Stopped || len(edits) == 0 && !p.Baseline.IsTakingOver() {
		return nil
	}

	prior := p.Baseline.Prior
	private := prior.Private.Items()
	unchanged := p.UnchangedInCluster()
	return slices.DeleteFunc(slices.Clone(p.Desired.Rendered.Wants), func(want *component.Want) bool {
		verb := overview.ParseEntry(prior.Changes[want.Key]).Verb
		driftedUnderHelm := p.Baseline.IsTakingOver() && (verb == overview.Drifted || verb == overview.Missing)
		mayBeEdited := hasHookEdit(want, edits) || driftedUnderHelm && want.Hook == nil

		differs := prior.Objects[want.Key] != p.Planned.Objects[want.Key] && !unchanged[want.Key]
		added := decide.RemovedEdits(want, private[want.Key].Added, p.Baseline.HashKey())
		isWritten := differs || canBeAppliedAgain(want) && areDrift(p.Component, added)
		return !mayBeEdited || !isWritten
	})
}

// EditsAgain reports whether an upgrade has a post- hook that is meant to edit one of some objects. A hook that an
// unfinished apply has left to do does not count, because it needs no further upgrade.
func (p Preview) EditsAgain(repaired []*component.Want) bool {
	var run record.HookRun
	if rec := cmp.Or(p.Baseline.Initial, p.Baseline.Record); rec != nil {
		run = rec.HookRun
	}

	rendered := p.Desired.Rendered
	for _, step := range rendered.HookSteps() {
		runsAgain := strings.HasPrefix(step.Event, "post-") && !step.IsInactiveHook() && !run.AwaitsHook(step.Key)
		if runsAgain && slices.ContainsFunc(repaired, decide.RightsOf(step.Want, rendered.Wants).AreMeantToEdit) {
			return true
		}
	}
	return false
}
