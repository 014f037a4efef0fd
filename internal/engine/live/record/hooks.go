package record

import (
	"cmp"
	"slices"
	"strings"
)

// HookRun says how far the hooks of the last installation or upgrade have come.
type HookRun struct {
	// Generation is that of the last apply that was not suspended.
	Generation int64 `json:"generation,omitempty"`
	// Pending are the steps that have not finished; see [HookStep]. An event itself is pending until its
	// temporary objects are deleted.
	Pending []string `json:"pending,omitempty"`
}

// A HookEdit is a change of an object while a post- hook ran that is meant to edit it. It is no drift.
type HookEdit struct {
	// Hook is the key of the last such hook. It is empty if no apply has seen the edit happen, as before format 16.
	Hook string `json:"hook,omitempty"`
	// Fields are JSON pointers to the edited fields, or to the maps and lists around them.
	Fields []string `json:"fields,omitempty"`
}

// HookEdits returns the edits of hooks by the key of their object, as they were before the running apply.
func (b Baseline) HookEdits() map[string]*HookEdit {
	var items []Item
	if rec := cmp.Or(b.Initial, b.Record); rec != nil && !rec.LacksHookEdits() {
		items = rec.Inventory
	} else {
		items = b.Prior.Items()
	}

	edits := map[string]*HookEdit{}
	for _, item := range items {
		if item.HookEdit != nil {
			edits[item.Key] = item.HookEdit
		}
	}
	return edits
}

// HookStep returns the name of the step that runs a hook for a Helm event, such as "pre-upgrade Job.batch/shop/migrate".
func HookStep(event, key string) string { return event + " " + key }

// AwaitsHook reports whether the hook with a key still has to run for some event.
func (h HookRun) AwaitsHook(key string) bool {
	withoutEvent := HookStep("", key)
	return slices.ContainsFunc(h.Pending, func(step string) bool { return strings.HasSuffix(step, withoutEvent) })
}

// Finish notes that a step or an event has finished.
func (h *HookRun) Finish(step string) {
	h.Pending = slices.DeleteFunc(h.Pending, func(pending string) bool { return pending == step })
}

// AdvanceHook notes the progress of a pre-delete or post-delete hook. It ignores all other objects.
func (r *Record) AdvanceHook(event, key string, progress HookProgress) {
	for i := range r.Hooks {
		if hook := &r.Hooks[i]; hook.Event == event && hook.Key == key {
			hook.Progress = progress
		}
	}
}
