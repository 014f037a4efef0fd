package judge

import (
	"cmp"
	"slices"
	"strings"
)

// Reviewers and policies read a saved plan, which has no warnings. The checks of this file let no warning stand in for
// the planned values.

// checkRemovalsAreSaved checks the removed fields that kubectl had set, and those that a warning names.
func (t *trial) checkRemovalsAreSaved(c *component) {
	for _, id := range t.cluster.Writes().objects() {
		object, ok := t.read(id)
		if !ok || !object.survives() || !c.lists(id) && !c.owns(object) || c.unknown || c.detailsUnknown {
			continue
		}
		// An object that moves is left to the component that gets it.
		if mark(object.After, ownerMark) != "" && !c.isOwner(mark(object.After, ownerMark)) && c.entryOf(id) == "" {
			continue
		}

		for _, r := range removalsIn(object) {
			if !r.isByHand() && !t.warningsAbout(c).aboutChanges().cover(id, r.path) {
				continue
			}
			t.Fields++
			if !c.changesOfExisting().shows(id, r.path) {
				t.report(t.whyRemovalIsUnsaved(c, id, r), "%s %s of %s was removed, but the saved plan does not say so", id, r.path, r.manager)
			}
		}
	}
}

func (t *trial) whyRemovalIsUnsaved(c *component, id ID, r removal) Exception {
	onlyApplyWarns := t.applied.of(c).aboutChanges().cover(id, r.path) && !t.warningsAbout(c).aboutChanges().cover(id, r.path)
	switch unknowable := cmp.Or(t.whyUnrefreshed(c, id), t.whyEdited(id)); {
	case unknowable != noException:
		return unknowable
	case onlyApplyWarns:
		return editAfterRefresh
	case helmManager.MatchString(r.manager):
		return onlyDryRunKnows
	}
	return noException
}

// checkRestartIsSaved checks a restart that has happened, and that the plan has announced in some way.
func (t *trial) checkRestartIsSaved(id ID, object States) {
	var exception Exception
	for _, c := range t.components {
		if !t.announcesRestart(c, id, object) {
			continue
		}
		if c.unknown || c.plansRestart(id) {
			return
		}
		exception = cmp.Or(exception, t.whyUnrefreshed(c, id), t.whyEdited(id), c.whyRestartIsUnsaved(id, object))
	}
	t.report(exception, "%s has restarted its pods, but only a warning says so", id)
}

// whyRestartIsUnsaved returns the exception for a restart whose cause is neither in the manifests nor a manual edit.
func (c *component) whyRestartIsUnsaved(id ID, object States) Exception {
	const template = ".spec.template"
	losesEdit := slices.ContainsFunc(removalsIn(object), func(r removal) bool { return r.isByHand() && strings.HasPrefix(r.path, template) })
	if losesEdit || c.details.shows(id, template) {
		return noException
	}
	return onlyDryRunKnows
}

// checkDataIsSaved compares the overview with the warnings about data, which are compared with the cluster.
func (t *trial) checkDataIsSaved(c *component) {
	if c.unknown || c.overviewUnknown {
		return
	}
	saved := cmp.Or(c.overview, &overview{})

	var warned []ID
	for _, line := range t.warnings.of(c).titled(titleDataGoes).allLines() {
		if id, ok := subjectOf(line); ok && indentOf(line) == 1 {
			warned = append(warned, id)
		}
	}

	for _, id := range warned {
		// With -auto-approve, the second plan adds its warnings, and knows what the first has only called possible.
		wasUnknown := t.warnings.of(c).titled(titleDataMayGo).list(id)
		if slices.ContainsFunc(saved.lostData, id.isNamed) || saved.countsLostData || wasUnknown {
			continue
		}
		// An object that the apply creates and purges has no data to lose.
		if object, ok := t.read(id); ok && (object.Before != nil || object.Unserved) {
			t.report(t.whyUnrefreshed(c, id), "only a warning says that %s is deleted with its data", id)
		}
	}
	for _, id := range saved.lostData {
		if !slices.ContainsFunc(warned, id.isNamed) {
			t.report(noException, "the overview says that the data of %s is deleted, but no warning does", id)
		}
	}
}

// whyUnrefreshed returns the exception for an object about which the planned values cannot have what a refresh finds.
func (p *plan) whyUnrefreshed(c *component, id ID) Exception {
	isFirstPatch := slices.ContainsFunc(c.entries, func(e entry) bool {
		return e.id.is(id) && e.before == "" && entryOfOthers.MatchString(e.after)
	})
	switch {
	case c.action == destroy:
		return destroyHasNoValues
	case c.isDeleted():
		return replacementIsNew
	case c.action == create, entryAdopts.MatchString(c.entryOf(id)), isFirstPatch:
		return notYetRefreshed
	case !p.refreshed:
		return editAfterRefresh
	}
	return noException
}
