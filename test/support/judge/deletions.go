package judge

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// checkDeletionsAreNamed checks the objects that the provider has deleted or recreated. What it has created first,
// such as a hook, was not there to be lost.
func (t *trial) checkDeletionsAreNamed() {
	for _, id := range t.cluster.Writes().objects() {
		writes := t.cluster.Writes().on(id)
		if !writes.have(Deletes) || writes[0].Effect == Creates {
			continue
		}
		// The audit log does not have the name of an object that is created with generateName.
		object, ok := t.read(id)
		if !ok || object.Before == nil && !object.Unserved {
			continue
		}
		t.Deletions++
		t.checkDataIsNamed(id, object.Before)
		recreated := writes.have(Creates)
		if !slices.ContainsFunc(t.components, func(c *component) bool { return t.namesDeletion(c, id, object, recreated) }) {
			what := map[bool]string{false: "deleted", true: "recreated"}[recreated]
			t.report(t.whyUnnamed(id, object), "%s was %s, but the plan does not say so", id, what)
		}
	}
}

// namesDeletion reports whether the plan of a component says that an object is deleted, or recreated.
func (p *plan) namesDeletion(c *component, id ID, object States, recreated bool) bool {
	warned, entry := p.warningsAbout(c), c.entryOf(id)
	pruned := slices.ContainsFunc(warned.titled(titlePrunes).allLines(), func(line string) bool {
		return mentions(line, id) && !changedObject.MatchString(line)
	})
	switch {
	case pruned, warned.titled(titleDeletes).list(id), warned.titled(titleDataGoes).listBelowNamespace(id):
		return true
	case p.staying(c, id), slices.ContainsFunc(c.details.gone, id.is):
		return false
	case c.isDeleted() && (c.lists(id) || c.isOwner(mark(object.Before, ownerMark))):
		// In a replacement, the entry can stay the same.
		return true
	case c.unknown && c.overview == nil:
		return c.mayHave(id, object)
	case c.unknown && recreated:
		return c.overview.mentions(id)
	case c.unknown:
		return c.overview.deletes(id) || c.overview.countsDeleted && c.mayHave(id, object)
	}
	return entry == unknownValue || entryRecreates.MatchString(entry) || recreated && slices.ContainsFunc(c.details.hooks, id.is) ||
		slices.ContainsFunc(p.shownAsDeleted(c), id.is)
}

// staying reports whether the plan says that an object leaves its component, but not the cluster.
func (p *plan) staying(c *component, id ID) bool {
	warned := p.warnings.of(c).titled(titleStays)
	return slices.ContainsFunc(c.details.staying, id.is) || warned.list(id) ||
		slices.ContainsFunc(warned.allLines(), func(line string) bool { return c.sumsUp(line, id) })
}

// sumsUp reports whether a line such as "25 CRDs of a.io, b.io" includes an object. It must count every CRD of these
// groups that leaves the component. Otherwise, nobody can tell which ones it means.
func (c *component) sumsUp(line string, id ID) bool {
	found := summedCRDs.FindStringSubmatch(line)
	if found == nil {
		return false
	}
	includes := func(id ID) bool {
		_, group, _ := strings.Cut(id.Name, ".")
		return id.Kind == shortKinds["CRD"] && slices.Contains(strings.Split(found[2], ", "), group)
	}
	leaving := 0
	for _, e := range c.entries {
		if includes(e.id) && e.after == "" && !entryOfOthers.MatchString(e.before) {
			leaving++
		}
	}
	counted, _ := strconv.Atoi(found[1]) // The pattern only matches digits.
	return includes(id) && leaving <= counted
}

// shownAsDeleted returns the objects that the plan of a component deletes for good.
func (p *plan) shownAsDeleted(c *component) (ids []ID) {
	if c.deposed || len(p.warnings.of(c).titled(titleNotDeleted)) > 0 {
		return nil
	}
	for _, e := range c.entries {
		if e.after == "" && !p.staying(c, e.id) && c.deletes(e) {
			ids = append(ids, e.id)
		}
	}
	for _, line := range p.warnings.of(c).titled(titleDataGoes).allLines() {
		// A controller deletes volumes some time after the apply.
		id, ok := subjectOf(line)
		if ok && indentOf(line) == 1 && !lostWithOwner.MatchString(line) && id.Kind != "PersistentVolume" && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// deletes reports whether the removal of an entry stands for a deletion.
func (c *component) deletes(e entry) bool {
	switch {
	case c.overview != nil && c.overview.deletes(e.id):
		return true
	case c.unknown, c.isDeleted() && c.action != destroy, c.overview != nil && !c.overview.countsDeleted:
		return false
	}
	// An object can stay under another key.
	return c.entryOf(e.id) == "" && !entryOfOthers.MatchString(e.before)
}

// whyUnnamed returns the exception for a deletion that the plan does not name.
func (t *trial) whyUnnamed(id ID, object States) Exception {
	if id.Kind == "Pod" && slices.ContainsFunc(t.applied.titled(titleStuckPod).allLines(), func(line string) bool { return hasName(line, id) }) {
		return stuckPodIsDeleted
	}
	return cmp.Or(t.whyNoObject(id), t.whyMarked(object))
}

// whyNoObject returns the exception for what the provider writes although no manifest has it.
func (t *trial) whyNoObject(id ID) Exception {
	isSecret := id.Kind == "Secret" && id.Group == ""
	endsRelease := len(t.warnings.titled(titleTakeover)) > 0 || slices.ContainsFunc(t.components, func(c *component) bool {
		return c.isDeleted() || c.unknown
	})
	switch {
	case isSecret && recordName.MatchString(id.Name):
		return recordIsNoObject
	case isSecret && blueprintName.MatchString(id.Name), t.changesBlueprints && blueprintKind.MatchString(id.Kind):
		return blueprintHasVersion
	case isSecret && helmRecordName.MatchString(id.Name) && endsRelease:
		return takeoverEndsRelease
	}
	return noException
}

// whyMarked returns the exception for a deletion that an annotation of the object asks for.
func (t *trial) whyMarked(object States) Exception {
	switch {
	case object.Before == nil:
		return noException
	case mark(object.Before, purgeMark) != "" && object.After == nil:
		return purgeDeletes
	case strings.Contains(object.Before.GetAnnotations()["helm.sh/hook-delete-policy"], "hook-succeeded") && object.After == nil:
		return hookIsDeleted
	case strings.Contains(object.Before.GetAnnotations()["helm.sh/hook"], "test") && t.runsTests:
		return testHookIsReplaced
	}
	return noException
}

// checkDeletedAreGone checks the objects that the plan of a component shows as deleted.
func (t *trial) checkDeletedAreGone(c *component) {
	for _, id := range t.shownAsDeleted(c) {
		object, ok := t.read(id)
		if !ok {
			continue
		}
		t.Deletions++
		if object.survives() {
			t.report(t.whySurvives(c, id), "the plan shows %s as deleted, but it is still there", id)
		}
	}
}

// whySurvives returns the exception for an object that the apply has kept. It must have said so.
func (t *trial) whySurvives(c *component, id ID) Exception {
	switch applied := t.applied.of(c); {
	case applied.titled(titleKeptForPod).list(id):
		return keptForPods
	case applied.titled(titleSpared).list(id):
		return unnamedDataStays
	case applied.titled(titleLostOwner).list(id), len(applied.titled(titleSuperseded)) > 0:
		return lostOwnerStays
	case len(applied.titled(titleForgotten)) > 0:
		return unreachableIsForgotten
	}
	return noException
}
