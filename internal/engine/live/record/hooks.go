package record

import (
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
