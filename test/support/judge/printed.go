package judge

import (
	"slices"
	"strings"
)

// A reviewer sees no entries. The other checks compare the entries with the cluster, and those of this file compare
// what Terraform prints with the entries. No warning counts, because a saved plan has none.

// effect is a phrase of "details" about a whole object, such as "to delete" or "restarts 2 pods".
type effect struct {
	id     ID
	phrase string
}

// readEffects returns the phrases of a text such as "to recreate; restarts 2 pods"; none if it has another form.
func readEffects(id ID, text string) (all []effect) {
	for phrase := range strings.SplitSeq(text, "; ") {
		if !effectPhrase.MatchString(phrase) {
			return nil
		}
		all = append(all, effect{id: id, phrase: phrase})
	}
	return all
}

func (d details) says(id ID, phrase string) bool {
	return slices.ContainsFunc(d.effects, func(e effect) bool { return e.id.is(id) && e.phrase == phrase })
}

// removedObjects reads the elements of the attribute "object_list" that have a minus.
func (a attribute) removedObjects() (ids []ID) {
	for _, line := range a.lines {
		if found := removedElement.FindStringSubmatch(line); found != nil {
			key, _, _ := strings.Cut(found[1], ": ") // What the refresh has found can follow.
			id, _ := ParseID(key)
			ids = append(ids, id)
		}
	}
	return ids
}

// checkPrintedPlan checks the printed plan of a component against its hidden entries.
func (t *trial) checkPrintedPlan(c *component) {
	entries := c.entries
	if c.isDeleted() {
		entries = c.allEntries // A replacement also deletes and creates the objects whose entries stay the same.
	}
	t.checkObjectList(c, entries)
	if c.action != destroy && !c.unknown {
		t.checkEffectsArePrinted(c, entries)
		t.checkEffectsArePlanned(c, entries)
	}
}

// checkObjectList checks that the deleted objects of a component that ends have a minus, and that no stranger has one.
func (t *trial) checkObjectList(c *component, entries []entry) {
	var ending []ID
	for _, e := range entries {
		if c.isDeleted() && e.before != "" {
			ending = append(ending, e.id)
		}
	}

	for _, id := range ending {
		if t.cluster.Writes().on(id).have(Deletes) && !slices.ContainsFunc(c.removedObjects, id.isListedAs) {
			t.report(noException, "%s was deleted with its component, but object_list does not name it", id)
		}
	}
	for _, id := range c.removedObjects {
		if !slices.ContainsFunc(ending, func(object ID) bool { return object.isListedAs(id) }) {
			t.report(noException, "object_list gives %s a minus, but it is no object of a deleted component", id)
		}
	}
}

// checkEffectsArePrinted checks that "details" names each object that is created, deleted, recreated or restarted.
func (t *trial) checkEffectsArePrinted(c *component, entries []entry) {
	exception := noException
	if c.detailsUnknown {
		exception = unknownHidesEffects
	}

	for _, e := range entries {
		needed := slices.DeleteFunc(phrasesOf(e), func(phrase string) bool { return !neededPhrase.MatchString(phrase) })
		if phrase := c.deletionPhrase(e); phrase != "" && !c.isDeleted() && t.cluster.Writes().on(e.id).have(Deletes) {
			needed = append(needed, phrase)
		}

		for _, phrase := range needed {
			// The line of a hook says that it is created, whether or not it has existed.
			isHookRun := hookPhrase.MatchString(phrase) && slices.ContainsFunc(c.details.hooks, e.id.is)
			if !isHookRun && !c.details.says(e.id, phrase) {
				t.report(exception, "details does not say %q about %s", phrase, e.id)
			}
		}
	}
}

// checkEffectsArePlanned checks that "details" says nothing about an object that this plan's entry does not say.
func (t *trial) checkEffectsArePlanned(c *component, entries []entry) {
	for _, said := range c.details.effects {
		confirms := func(e entry) bool { return e.id.is(said.id) && c.allows(e, said.phrase) }
		if !slices.ContainsFunc(entries, confirms) {
			t.report(noException, "details says %q about %s, but its entry does not", said.phrase, said.id)
		}
	}
}

// phrasesOf returns the phrases for the verbs and the restart of an entry. Some are empty.
func phrasesOf(e entry) []string {
	phrases := []string{phrasesOfRefresh[entryVerb.FindString(e.before)], phrasesOfApply[entryVerb.FindString(e.after)]}
	if found := restartOfEntry.FindStringSubmatch(e.after); found != nil {
		phrases = append(phrases, found[1])
	}
	return phrases
}

// deletionPhrase returns the phrase that announces the deletion of an entry's object; empty if the entry plans none.
func (c *component) deletionPhrase(e entry) string {
	// An object can stay under another key.
	leaves := e.after == "" && c.entryOf(e.id) == "" && !slices.ContainsFunc(c.details.staying, e.id.is)
	isUnwanted := entryVerb.FindString(e.after) == keptAbsent

	switch {
	case isUnwanted && e.before == "":
		return phrasesOfApply[keptAbsent] // No refresh has looked for the object.
	case isUnwanted, leaves:
		return deletePhrase
	}
	return ""
}

// allows reports whether "details" may say a phrase about the object of an entry.
func (c *component) allows(e entry, phrase string) bool {
	isNew := e.before == "" || c.isDeleted()

	switch {
	case phrase == c.deletionPhrase(e), slices.Contains(phrasesOf(e), phrase):
		return true
	case phrase == addPhrase:
		// An object that joins the component is added, even if it turns out to replace a hook that Helm has left.
		return isNew && (e.after == unknownValue || entryRunsAgain.MatchString(e.after))
	case c.wasInstalledOnce && entryCreates.MatchString(e.after):
		return phrase == phrasesOfRefresh["missing"] && !isNew
	}
	return c.wasInstalledOnce && phrase == phrasesOfRefresh["drifted"] && !isNew
}
