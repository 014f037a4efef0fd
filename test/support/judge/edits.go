package judge

import (
	"slices"
	"strings"
)

// addedBy returns the managers in a line such as ".a: (added by kubectl-set) -> (removed)"; nil for any other line.
func (f field) addedBy() []string {
	text, _ := f.before.value.(string)
	if found := addedBefore.FindStringSubmatch(text); found != nil && f.after.absent {
		return strings.Split(found[1], ", ")
	}
	return nil
}

// checkAddedBy checks that a field has had the managers that its line names.
func (t *trial) checkAddedBy(f field, object States) {
	var managers []string
	for _, p := range (place{value: object.Before.Object}).find(f.path) {
		managers = append(managers, managersOf(object.Before, p.steps)...)
	}
	if object.After != nil {
		// A path such as ports[80/TCP] or env[(sensitive)] leads to no place.
		for _, r := range removalsIn(object) {
			if overlap(f.path, r.path) {
				managers = append(managers, r.manager)
			}
		}
	}

	if others := surplus(f.addedBy(), managers); len(others) > 0 {
		t.report(t.whyEdited(f.id), "details says that %v added %s %s, but its managers were %v", others, f.id, f.path,
			slices.Compact(managers))
	}
}

// checkRemovedEdits checks the overview's part about manual edits. It must agree with "details", which is compared
// with the cluster.
func (t *trial) checkRemovedEdits(c *component) {
	edits := slices.DeleteFunc(slices.Clone(c.details.fields), func(f field) bool { return f.addedBy() == nil })
	for _, f := range edits {
		if !c.overview.includes(editsSection, f.id) {
			t.report(noException, "details removes the manual edit %s %s, but the overview does not", f.id, f.path)
		}
	}

	for _, r := range c.overview.editRows() {
		ids := c.objectsIn(r)
		if len(ids) < len(r.objects()) {
			t.report(noException, "the overview removes manual edits of %s, but changes has no new entry", r.names)
		}
		for _, id := range ids {
			t.checkNamesOfEdits(id, r.text, edits)
		}
	}
}

// checkNamesOfEdits checks a text such as "hostNetwork, env[DEBUG]".
func (t *trial) checkNamesOfEdits(id ID, text string, edits []field) {
	for name := range strings.SplitSeq(countedRest.ReplaceAllString(text, ""), ", ") {
		t.Fields++
		if !slices.ContainsFunc(edits, func(f field) bool { return f.id.is(id) && hasExcerpt(f.path, name) }) {
			t.report(noException, "the overview removes the manual edit %s of %s, but details does not", name, id)
		}
	}
}

// editRows returns a row for each object that loses manual edits. A full overview has several on one line.
func (o *overview) editRows() (all []row) {
	for _, joined := range o.rows(editsSection) {
		for line := range strings.SplitSeq(joined.names+": "+joined.text, "; ") {
			// The count of further objects has no text.
			if names, text, _ := strings.Cut(line, ": "); text != "" {
				all = append(all, row{names: names, text: text})
			}
		}
	}
	return all
}
