package record

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// HookRun says how far the hooks of the last installation or upgrade have come.
type HookRun struct {
	// Generation is that of the last apply that was not suspended.
	Generation int64 `json:"generation,omitempty"`
	// Pending are the steps that have not finished; see [HookStep]. An event itself is pending until its
	// temporary objects are deleted.
	Pending []string `json:"pending,omitempty"`
}

// HookStep returns the name of the step that runs an object for an event.
func HookStep(event, key string) string { return event + " " + key }

// AwaitsHook reports whether an object still has to run for some event.
func (h HookRun) AwaitsHook(key string) bool {
	withoutEvent := HookStep("", key)
	return slices.ContainsFunc(h.Pending, func(step string) bool { return strings.HasSuffix(step, withoutEvent) })
}

// Finish notes that a step or an event has finished.
func (h *HookRun) Finish(step string) {
	h.Pending = slices.DeleteFunc(h.Pending, func(pending string) bool { return pending == step })
}

// AdvanceHook notes the progress of a hook of the deletion. It ignores all other objects.
func (r *Record) AdvanceHook(event, key string, progress HookProgress) {
	for i := range r.Hooks {
		if hook := &r.Hooks[i]; hook.Event == event && hook.Key == key {
			hook.Progress = progress
		}
	}
}

// hooksAsSteps marks the hooks of a record in which they were ordinary objects. Only those that have
// not finished are pending.
func hooksAsSteps(r *Record) {
	r.HookRun.Generation = r.Generation
	if !r.Chart {
		return
	}
	events := []string{"pre-upgrade", "post-upgrade"}
	if r.Install {
		events = []string{"pre-install", "post-install"}
	}
	for i := range r.Inventory {
		item := &r.Inventory[i]
		// An object that was never applied has no text. If it is a hook, it runs for that reason.
		content, _ := object.DecodeCanonical(item.Planned)
		_, item.Hook = jsonvalue.ValueAt(content, "/metadata/annotations/helm.sh~1hook")
		unfinished := slices.Contains([]ItemPhase{Scheduled, Creating, Updating}, item.Phase)
		if item.Hook && unfinished {
			item.Phase = Scheduled
			for _, event := range events {
				r.HookRun.Pending = append(r.HookRun.Pending, event, HookStep(event, item.Key))
			}
		}
	}
}
