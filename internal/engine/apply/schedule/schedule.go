// Package schedule decides in which order an apply or a deletion does its work. Its functions send
// no requests. They return steps, which package apply carries out one after the other.
//
// # Order
//
// A wave has the objects with the same annotation apply-order. They are ready before the next wave
// begins. Within a wave, objects are written in batches, by the order of their kinds: Namespaces before
// ConfigMaps, and these before Deployments. Helm hooks have an apply-order, too, but run one at a time.
//
// A custom resource or an APIService waits for the workloads behind its webhook or API. The selectors of the
// component's Services identify these workloads.
//
// A temporary hook is one that is deleted at the end of its event. If a failed hook has caused that deletion,
// the next apply recreates the temporary hooks before it repeats the failed one, except for Jobs and Pods.
package schedule

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// Kind says what a step does.
type Kind string

// The steps of a wave.
const (
	// Start and Finish report the beginning and the end of a wave.
	Start  Kind = "start"
	Finish Kind = "finish"
	// Read reads the objects that the plan could not read, for example because their conversion webhook was down.
	Read Kind = "read"
	// Write applies objects in parallel, and does not wait for them.
	Write Kind = "write"
	// Await waits for all written objects. AwaitNeeded waits only for those that the next ones need.
	Await       Kind = "await"
	AwaitNeeded Kind = "await needed"
	// AwaitStopped waits until the workloads that stopped = true has scaled to zero have no pods.
	AwaitStopped Kind = "await stopped"
	// Discover makes later steps see the kinds of new CRDs.
	Discover Kind = "discover"
	// Purge deletes objects with the annotation purge-order, such as the finished Job of a migration.
	Purge Kind = "purge"
	// RunHook applies one Helm hook, and waits for it. EndEvent follows the last hook of an event such
	// as pre-install, and deletes its temporary hooks.
	RunHook  Kind = "run hook"
	EndEvent Kind = "end"
	// Save writes the record, so that the next apply can continue from here if this one is killed.
	Save Kind = "save"
)

// The steps that only an apply has.
const (
	// BackUp stores the objects for a rollback. After Commit, the apply is no longer rolled back.
	BackUp Kind = "back up"
	Commit Kind = "commit"
	// CreateNamespaces creates the missing Namespaces that have no manifest.
	CreateNamespaces Kind = "create namespaces"
	// SupersedeRelease and RemoveRelease begin and end the takeover of a Helm release.
	SupersedeRelease Kind = "supersede release"
	RemoveRelease    Kind = "remove release"
	// ReadExports reads exported fields of live objects, such as the address of a Service. Replan renders
	// and plans the later waves again, with these values in their manifests.
	ReadExports Kind = "read exports"
	Replan      Kind = "replan"
	// Prune deletes the objects that have left the component.
	Prune Kind = "prune"
)

// Step is one piece of work.
type Step struct {
	Kind Kind
	// Wave is zero for steps outside of waves.
	Wave progress.Wave
	// Changes are the objects that the step works on.
	Changes []*decide.Change
	// IDs are the objects that [AwaitNeeded] waits for, or that [DeleteExcept] does not delete yet.
	IDs []object.ID
	// Event is a Helm event, such as pre-delete. It is that of the hooks of [RunHooks] and [EndEvent],
	// or of those that follow [DeleteExcept].
	Event string
	// Earlier are the temporary hooks of the same event that are deleted if [RunHook] fails.
	Earlier []*decide.Change
}

// Work is what the order of an apply depends on.
type Work struct {
	// Changes include the objects that the component only waits for, and a hook once for each event.
	Changes []*decide.Change
	// Unresolved are the keys of the objects whose manifests use an exported value that is not known
	// yet. Exporting are the keys of the objects from which such values are read.
	Unresolved, Exporting map[string]bool
	// Waves are those that the plan has numbered. Some may contain only hooks that do not run.
	Waves component.Waves
}

// Of returns the steps of an apply. The prune follows [Commit], because a rollback does not bring
// back what the prune has deleted.
func Of(work Work) []Step {
	return slices.Concat(
		[]Step{{Kind: BackUp}, {Kind: CreateNamespaces}, {Kind: SupersedeRelease}},
		Rollout(work),
		[]Step{{Kind: Commit}, {Kind: Prune}, {Kind: RemoveRelease}},
	)
}

// After returns the steps that remain after a [Replan], for the work of the new plan. Exported values
// do not change which objects exist, so the new work has the same waves.
func After(replan Step, work Work) []Step {
	steps := Of(work)

	// The steps before the waves have the order 0, and would be mistaken for a wave.
	lastBeforeWaves := slices.IndexFunc(steps, func(s Step) bool { return s.Kind == SupersedeRelease })
	steps = steps[lastBeforeWaves+1:]

	// A replan is the first step of its apply-order, so the apply continues with the rest of that order. A Replan
	// there is skipped, because it has just happened. If the order has no other steps, the apply continues with the
	// next order, or else with Commit, which follows the last wave.
	next := slices.IndexFunc(steps, func(s Step) bool {
		isRestOfOrder := s.Wave.Order == replan.Wave.Order && s.Kind != Replan
		return s.Kind == Commit || s.Wave.Order > replan.Wave.Order || isRestOfOrder
	})
	return steps[next:]
}

// Rollout returns the steps of all hooks and waves. At each apply-order, the hooks run one at a time,
// and then the wave. Each of them is ready before the next one starts.
func Rollout(work Work) []Step {
	byOrder := map[int][]*decide.Change{}
	for _, change := range work.Changes {
		byOrder[change.Policies.ApplyOrder] = append(byOrder[change.Policies.ApplyOrder], change)
	}
	events, inWaves := eventsOf(work.Changes)
	b := builder{events: events, backends: backendsOf(work.Changes)}
	waves := Waves(inWaves)

	// Progress such as "wave 2 of 3" uses the numbers of the plan. The hooks of a deletion have no plan, so any
	// wave that lacks a number gets one here.
	numbered := work.Waves
	for _, wave := range waves {
		numbered = numbered.With(wave.Order)
	}

	nextWave := 0
	// laterObjects counts the objects of the waves that are still to come, for the progress in the terminal.
	laterObjects := len(inWaves)
	// unpurged are the objects of the orders so far that have no Purge step yet.
	var unpurged []*decide.Change
	orders := slices.Sorted(maps.Keys(byOrder))
	for i, order := range orders {
		changes := byOrder[order]
		isLast := i+1 == len(orders)
		b.wave = progress.Wave{Order: order, Later: laterObjects}

		// Earlier waves have exported the values that these manifests lack.
		b.addIfAny(Replan, changes, func(c *decide.Change) bool { return work.Unresolved[c.Key] })
		b.addHooks()

		// An order has no wave if all its objects are hooks that run one at a time, or not at all.
		hasWave := nextWave < len(waves) && waves[nextWave].Order == order
		if hasWave {
			wave := waves[nextWave]
			objects := wave.changes()
			nextWave++
			laterObjects -= len(objects)

			b.wave = progress.Wave{
				Number:  numbered.Number(order),
				Total:   len(numbered),
				Order:   order,
				Objects: len(objects),
				Later:   laterObjects,
			}
			b.add(Start, objects...)
			b.addBatches(slices.Concat(wave.Stages...))
			b.addIfAny(AwaitStopped, objects, func(c *decide.Change) bool { return c.Stopped })
		}

		// An object with a purge-order is deleted when all waves up to that number are ready. No wave may have that
		// very number, so it is deleted before the first higher order, or else after the last one.
		unpurged = append(unpurged, changes...)
		unpurged = b.addIfAny(Purge, unpurged, func(c *decide.Change) bool {
			return needsPurge(c) && (isLast || *c.Policies.PurgeOrder < orders[i+1])
		})
		b.addIfAny(ReadExports, changes, func(c *decide.Change) bool {
			// A chart can have a hook and an ordinary object with the same kind and name. The exported value is then
			// that of the ordinary object.
			return work.Exporting[c.Key] && !c.IsHookWithSharedID()
		})

		if hasWave {
			b.add(Finish)
		}
		// Each hook has a Save of its own, and the end of the apply saves the last wave.
		if hasWave && !isLast {
			b.add(Save)
		}
		b.endEvents()
	}
	return b.steps
}

// needsPurge reports whether an object has the annotation purge-order, and a [Purge] has to delete it.
// [EndEvent] deletes a temporary hook instead. A hook with the ID of another object has no entry of its
// own in the record, so its purge would hit that object.
func needsPurge(change *decide.Change) bool {
	return change.Policies.PurgeOrder != nil && !change.IsTemporary() && !change.IsHookWithSharedID()
}

// builder collects steps.
type builder struct {
	steps []Step
	// wave is the one to which new steps belong.
	wave progress.Wave
	// events are the Helm events, such as pre-install, with their hooks.
	events []event
	// backends are the component's Services behind its webhooks and APIServices.
	backends backends
}

func (b *builder) add(kind Kind, changes ...*decide.Change) {
	b.steps = append(b.steps, Step{Kind: kind, Wave: b.wave, Changes: changes})
}

// addIfAny adds one step for the chosen objects, if there are any. It returns the other objects.
func (b *builder) addIfAny(kind Kind, changes []*decide.Change, chosen func(*decide.Change) bool) []*decide.Change {
	found := slices.DeleteFunc(slices.Clone(changes), func(c *decide.Change) bool { return !chosen(c) })
	if len(found) > 0 {
		b.add(kind, found...)
	}
	return slices.DeleteFunc(slices.Clone(changes), chosen)
}

// addBatches adds the steps that write the objects of a wave. The objects of a batch are written in
// parallel.
//
// A batch waits only for the objects that it needs, and for CRDs. All others are awaited once, at the
// end. Otherwise, an application would wait forever for its database, whose custom resource comes later.
func (b *builder) addBatches(batches [][]*decide.Change) {
	var written []*decide.Change
	for i, batch := range batches {
		isLast := i+1 == len(batches)
		hasOwnObjects := slices.ContainsFunc(batch, func(c *decide.Change) bool { return !c.IsAwaited() })
		if isLast && i > 0 && !hasOwnObjects {
			// The batch has only objects of others, which the component waits for or patches. The workloads of the
			// earlier batches may create them, and even their CRDs, so these have to be ready first. Such objects
			// come last, unless one of ours depends on them. If i is 0, nothing was written that could be awaited.
			b.add(Await)
		}

		// A custom resource needs the workload behind its webhook, and any object those in its
		// annotation depends-on.
		needed := b.backends.neededBy(batch, written)
		for _, change := range batch {
			needed = append(needed, change.Policies.DependsOn...)
		}
		if len(needed) > 0 {
			b.steps = append(b.steps, Step{Kind: AwaitNeeded, Wave: b.wave, IDs: needed})
		}

		b.addIfAny(Read, batch, isUnreadable)
		b.add(Write, batch...)
		written = append(written, batch...)

		// Later batches may have custom resources of a CRD. It must be established and discovered first.
		hasCRD := slices.ContainsFunc(batch, func(c *decide.Change) bool { return c.ID.GroupKind() == crd.Kind })
		// After the last batch, the whole wave has to become ready.
		if hasCRD || isLast {
			b.add(Await)
		}
		if hasCRD {
			b.add(Discover)
		}
	}
}

// isUnreadable reports whether the plan could not read an object, for example because the conversion
// webhook of its kind was down. The apply has to read it before it can decide what to do.
func isUnreadable(change *decide.Change) bool { return change.IsUnreadable() }
