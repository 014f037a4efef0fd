package judge

import (
	"slices"
)

// checkOldValue compares the left side of a change with the object before the apply.
func (t *trial) checkOldValue(c *component, f field, object States) {
	if object.Before == nil {
		return
	}
	if f.addedBy() != nil {
		t.checkAddedBy(f, object)
		return
	}
	places := place{value: object.Before.Object}.find(f.path)
	if len(places) == 0 {
		places = []place{{}}
	}
	if !slices.ContainsFunc(places, func(p place) bool { return f.startsFrom(p.value) }) {
		t.report(t.whyOtherOldValue(c, f, object, places[0]), "%s %s was %.300s, but details says that it was %s", f.id, f.path, encoded(places[0].value), f.oldClaim())
	}
}

// startsFrom reports whether a live value has all that the left side of a change shows.
func (f field) startsFrom(was any) bool {
	if f.before.absent {
		return lacks(was, f.after.value)
	}
	if f.lines == nil {
		return holds(was, f.before.value)
	}
	switch was := was.(type) {
	case []any:
		return holds(was, f.items("- "))
	case map[string]any:
		whole, ok := f.asWholeMap()
		return !ok || whole.startsFrom(was)
	}
	return hasLines(was, f.texts("-"))
}

// lacks reports whether a live value has nothing of an added one. A map can have other keys, such as the provider's labels.
func lacks(live, added any) bool {
	has, isMap := live.(map[string]any)
	fields, _ := added.(map[string]any)
	for name, value := range fields {
		if !lacks(has[name], value) {
			return false
		}
	}
	return live == nil || isMap
}

// isNew reports whether a change has no left side.
func (f field) isNew() bool { return f.before.absent || f.lines != nil && len(f.texts("- ")) == 0 }

// oldClaim says what a field should have been.
func (f field) oldClaim() string {
	if f.lines != nil {
		return "with " + encoded(f.texts("-"))
	}
	return encoded(f.before.value)
}

// whyOtherOldValue returns the exception for a left side that is not the live value.
func (t *trial) whyOtherOldValue(c *component, f field, object States, live place) Exception {
	switch {
	case f.isNew() && !slices.Contains(managersOf(object.Before, live.steps), provider):
		return noneIsNotSet
	case c.details.shows(f.id, ".apiVersion"):
		return formerVersion
	case live.value == nil && f.after.absent && len(t.warnings.titled(titleTakeover)) > 0:
		return helmHasUnknownField
	}
	return t.whyEdited(f.id)
}
