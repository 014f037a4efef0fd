package judge

import "slices"

// checkCreatesAreNamed checks the new objects of the plan's components. Hooks and recreated objects have their own
// checks. A namespace that was only missing belongs to no component.
func (t *trial) checkCreatesAreNamed() {
	for _, id := range t.cluster.Writes().objects() {
		if !t.cluster.Writes().on(id).have(Creates) {
			continue
		}
		object, ok := t.read(id)
		if !ok || object.Before != nil || object.After == nil || isHook(object.After) {
			continue
		}
		// Several resources can have the same name, as when a component gets another address.
		isOwned := slices.ContainsFunc(t.components, func(c *component) bool { return c.owns(object) })
		if isOwned && !slices.ContainsFunc(t.components, func(c *component) bool { return c.namesCreate(id, object) }) {
			t.report(t.whyNoObject(id), "%s was created, but the plan does not say so", id)
		}
	}
}

// namesCreate reports whether the plan of a component has an entry for a new object, or cannot show one. In a
// replacement, the entry can stay the same. [trial.checkCounts] compares the entries with the overview.
func (c *component) namesCreate(id ID, object States) bool {
	if c.unknown || c.action == replace || c.action == replaceFirst {
		return c.mayHave(id, object)
	}
	return slices.ContainsFunc(c.entries, func(e entry) bool { return e.after != "" && e.id.isRunAs(id) })
}
