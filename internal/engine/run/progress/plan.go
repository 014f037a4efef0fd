package progress

// Each stage of a plan is reported when it begins, because a plan that hangs never reaches its end. Only the log
// gets these events.

// Refreshing reports that a refresh reads the record and the live objects.
func Refreshing() Event { return planningEvent("refreshing") }

// Drifted reports an object that differs from what was applied, and the comparison that has decided.
func Drifted(key, comparison string) Event { return planningEvent(key + " has drifted: " + comparison) }

// Missing reports an object that the component has applied, and no longer finds.
func Missing(key string) Event { return planningEvent(key + " is missing") }

// LoadingSource reports that a plan reads the source and the values.
func LoadingSource() Event { return planningEvent("loading the source") }

// Rendering reports one rendering of the source. A plan can need several.
func Rendering() Event { return planningEvent("rendering") }

// NotRendering reports that a plan skips the rendering, because the fingerprint of its inputs and state is unchanged.
func NotRendering() Event {
	return planningEvent("its fingerprint is unchanged, so the plan renders nothing")
}

// Checking reports that a plan reads the live objects, and lets the API server try their changes.
func Checking(count int) Event {
	return planningEvent("checking " + countObjects(count) + ", with a dry run of each change")
}

func planningEvent(line string) Event { return Event{Kind: KindPlanning, Line: line} }
