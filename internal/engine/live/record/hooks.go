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

// toFormat5 migrates a record in which Helm hooks were ordinary objects of the inventory. It marks them as hooks,
// and makes the unfinished ones pending, so that the next apply continues with them.
func toFormat5(r *Record) {
	// If the two generations differed, the next plan would begin an upgrade.
	r.HookRun.Generation = r.Generation
	if !r.Chart {
		// Only charts have hooks.
		return
	}

	events := []string{"pre-upgrade", "post-upgrade"}
	if r.Install {
		events = []string{"pre-install", "post-install"}
	}

	for i := range r.Inventory {
		item := &r.Inventory[i]
		// An object that was never applied has no planned JSON, so it is not marked. If it is a hook, it runs
		// anyway, because it is new.
		content, _ := object.DecodeCanonical(item.Planned)
		_, item.Hook = jsonvalue.ValueAt(content, "/metadata/annotations/helm.sh~1hook")

		unfinished := slices.Contains([]ItemPhase{Scheduled, Creating, Updating}, item.Phase)
		if item.Hook && unfinished {
			// The item does not say which event was running, so the hook is pending for both.
			item.Phase = Scheduled
			for _, event := range events {
				r.HookRun.Pending = append(r.HookRun.Pending, event, HookStep(event, item.Key))
			}
		}
	}
}
