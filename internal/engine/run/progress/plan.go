package progress

// Each stage of a plan is reported when it begins, because a plan that hangs never reaches its end. Only the log
// gets these events.

// Refreshing reports that a refresh reads the record and the live objects.
func Refreshing() Event { return planning("refreshing") }

// Drifted reports an object that differs from what was applied, and the comparison that has decided.
func Drifted(key, comparison string) Event { return planning(key + " has drifted: " + comparison) }

// Missing reports an object that the component has applied, and no longer finds.
func Missing(key string) Event { return planning(key + " is missing") }

// LoadingSource reports that a plan reads the source and the values.
func LoadingSource() Event { return planning("loading the source") }

// Rendering reports one rendering of the source. A plan can need several.
func Rendering() Event { return planning("rendering") }

// NotRendering reports that a plan takes its shortcut.
func NotRendering() Event {
	return planning("its fingerprint is unchanged, so the plan renders nothing")
}

// Checking reports that a plan reads the live objects, and lets the API server try their changes.
func Checking(count int) Event {
	return planning("checking " + objects(count) + ", with a dry run of each change")
}

func planning(line string) Event { return Event{Kind: KindPlanning, Line: line} }
