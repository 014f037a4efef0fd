package pods

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// A turn is when an apply writes an object for the first time.
type turn struct {
	// want has the apply-order of the turn.
	want *component.Want
	// event is that of a hook that runs alone, before the wave of its order. It is empty in a wave.
	event string
}

// isAfter reports whether a turn begins only when another one is ready.
func (t turn) isAfter(other turn) bool {
	if t.event != "" && other.event != "" {
		// Both are hooks, which run one at a time in Helm's order.
		return component.CompareHooks(t.want, other.want) > 0
	}

	byOrder := cmp.Compare(t.want.Policies.ApplyOrder, other.want.Policies.ApplyOrder)
	// Within one apply-order, the hooks that run alone come before the wave.
	followsHook := byOrder == 0 && other.event != ""
	return byOrder > 0 || followsHook
}

// describe names a turn as the overview and the progress do.
func (t turn) describe(waves component.Waves) string {
	if t.event != "" {
		return fmt.Sprintf("a %s hook with weight %d", t.event, t.want.Hook.Weight)
	}
	order := t.want.Policies.ApplyOrder
	return fmt.Sprintf("wave %d (apply-order %d)", waves.Number(order), order)
}

// turnOf returns the first turn of an object. A chart can have a hook with the same kind and name as a regular object,
// which then gets written earlier. ok is false if the apply does not write the object.
func turnOf(p preview.Preview, change *decide.Change, all []*decide.Change) (_ turn, ok bool) {
	own := turn{want: change.Want}
	for _, step := range p.Planned.Hooks.Steps {
		if step.Key != change.Key || !p.Planned.Hooks.IsDue(step) {
			continue
		}

		// A hook runs in a wave if annotations order it, or if another object depends on it.
		first := turn{want: step.Want, event: step.Event}
		needed := slices.ContainsFunc(all, func(other *decide.Change) bool {
			return slices.Contains(other.Policies.DependsOn, change.ID)
		})
		if step.JoinsWave(needed) {
			first.event = ""
		}

		// A hook has no other turn. A regular object has its own, unless the hook with its ID comes earlier.
		if change.Hook != nil || own.isAfter(first) {
			return first, true
		}
	}

	isWrittenInWave := change.Hook == nil && change.Action() != decide.Keep && !change.IsOwnedByOthers()
	return own, isWrittenInWave
}

// lateRequirement is an object of the component that the apply writes only when the pods that require it are ready.
type lateRequirement struct {
	object.Requirement
	change *decide.Change
	// written is its turn, and awaited that of the workload.
	written, awaited turn
}

// lateRequirementsOf returns the objects that the pods of a workload require, but that the apply writes only when
// these pods are ready. Unless such an object exists already, the apply waits in vain.
func lateRequirementsOf(p preview.Preview, t *trial, all []*decide.Change) (late []lateRequirement) {
	awaited, written := turnOf(p, t.change, all)
	if !written || !blocksLaterTurns(p.Component, t.change, awaited) {
		return nil
	}

	for _, required := range object.RequiredBy(t.pod) {
		i := slices.IndexFunc(all, func(change *decide.Change) bool { return change.ID == required.ID })
		// The component does not write it, or Kubernetes creates it together with the namespace.
		if i < 0 || object.ComesWithNamespace(required.ID.Kind, required.ID.Name) {
			continue
		}
		if at, writes := turnOf(p, all[i], all); writes && at.isAfter(awaited) {
			late = append(late, lateRequirement{Requirement: required, change: all[i], written: at, awaited: awaited})
		}
	}
	return late
}

// blocksLaterTurns reports whether later turns wait for the pods of a workload. Like Helm, an apply does not wait for a
// Deployment that runs as a hook.
func blocksLaterTurns(c component.Component, workload *decide.Change, at turn) bool {
	if at.event != "" {
		return workload.IsTask()
	}
	// The apply does not wait for the pods of a CronJob.
	return workload.ID.Kind != "CronJob" && decide.NeedsWait(c, workload)
}

// reason says what the pods lack while an object is as it is now, and how to correct the order. It is empty if they
// lack nothing. live is nil for a missing object.
func (r lateRequirement) reason(live *unstructured.Unstructured, waves component.Waves, prefix string) string {
	lacks := "is created"
	if live != nil {
		if len(missingKeys(live, r.Keys)) <= len(missingKeys(r.change.Object, r.Keys)) {
			// The apply adds no missing key, so the order makes no difference.
			return ""
		}

		lacks = "gets a required key"
	}

	order := r.awaited.want.Policies.ApplyOrder
	if r.awaited.event != "" {
		// A hook runs before the wave of its order, so the object needs the wave before.
		order--
	}

	return fmt.Sprintf(`%s %s only in %s, but the pods need it in %s. Annotate it with %s/apply-order: "%d"`,
		r.ID, lacks, r.written.describe(waves), r.awaited.describe(waves), prefix, order)
}
