// Package schedule decides in which order an apply or a deletion does its work. Its functions send
// no requests. They return steps, which package apply carries out one after the other.
//
// # Order
//
// The selectors of the component's Services identify the workloads behind its webhooks and APIServices.
//
// Before a failed hook is repeated, the hooks that the failure has deleted are recreated, except Jobs and
// Pods.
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
	// Read reads the objects that the plan could not read.
	Read Kind = "read"
	// Write applies objects in parallel, and does not wait for them.
	Write Kind = "write"
	// Await waits for all written objects. AwaitNeeded waits only for those that the next ones need.
	Await       Kind = "await"
	AwaitNeeded Kind = "await needed"
	// AwaitStopped waits until stopped workloads have no pods.
	AwaitStopped Kind = "await stopped"
	// Discover makes later steps see new types.
	Discover Kind = "discover"
	// Purge deletes objects that have done their work.
	Purge Kind = "purge"
	// RunHook applies one Helm hook, and waits for it. EndEvent deletes the temporary objects of an event.
	RunHook  Kind = "run hook"
	EndEvent Kind = "end"
	// Save writes the record.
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
	// ReadExports reads the exported fields of objects. Replan plans the rest with their values.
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
	// Event is that of the hooks of [RunHooks] and [EndEvent], or of those that follow [DeleteExcept].
	Event string
	// Earlier are the temporary hooks that are deleted if [RunHook] fails.
	Earlier []*decide.Change
}

// Work is what the order of an apply depends on.
type Work struct {
	// Changes include the objects that the component only waits for, and a hook once for each event.
	Changes []*decide.Change
	// Unresolved are the keys of the objects that read unknown exports. Exporting are the keys of
	// the objects with exported fields.
	Unresolved, Exporting map[string]bool
	// Waves are those that the plan has numbered. Some may contain only hooks that do not run.
	Waves component.Waves
}

// Of returns the steps of an apply.
func Of(work Work) []Step {
	return slices.Concat(
		[]Step{{Kind: BackUp}, {Kind: CreateNamespaces}, {Kind: SupersedeRelease}},
		Rollout(work),
		[]Step{{Kind: Commit}, {Kind: Prune}, {Kind: RemoveRelease}},
	)
}

// After returns the steps that follow a [Replan]. Exported values do not change which objects exist,
// so the new work has the same waves.
func After(replan Step, work Work) []Step {
	steps := Of(work)
	steps = steps[slices.IndexFunc(steps, func(s Step) bool { return s.Kind == SupersedeRelease })+1:]
	return steps[slices.IndexFunc(steps, func(s Step) bool {
		return s.Kind == Commit || s.Wave.Order > replan.Wave.Order || s.Wave.Order == replan.Wave.Order && s.Kind != Replan
	}):]
}

// Rollout returns the steps of all hooks and waves. At each apply-order, the hooks run one at a time,
// and then the wave. Each of them is ready before the next one starts.
func Rollout(work Work) []Step {
	byOrder := map[int][]*decide.Change{}
	for _, change := range work.Changes {
		byOrder[change.Policies.ApplyOrder] = append(byOrder[change.Policies.ApplyOrder], change)
	}
	events, together := eventsOf(work.Changes)
	b := builder{events: events, backends: backendsOf(work.Changes)}
	waves, next, later := Waves(together), 0, len(together)
	numbered := work.Waves
	for _, wave := range waves {
		numbered = numbered.With(wave.Order)
	}
	var applied []*decide.Change
	orders := slices.Sorted(maps.Keys(byOrder))
	for i, order := range orders {
		changes, last := byOrder[order], i+1 == len(orders)
		b.wave = progress.Wave{Order: order, Later: later}
		b.addFor(Replan, changes, func(c *decide.Change) bool { return work.Unresolved[c.Key] })
		b.addHooks()
		hasWave := next < len(waves) && waves[next].Order == order
		if hasWave {
			wave, objects := waves[next], waves[next].changes()
			next, later = next+1, later-len(objects)
			b.wave = progress.Wave{Number: numbered.Number(order), Total: len(numbered), Order: order, Objects: len(objects), Later: later}
			b.add(Start, objects...)
			b.addBatches(slices.Concat(wave.Stages...))
			b.addFor(AwaitStopped, objects, func(c *decide.Change) bool { return c.Stopped })
		}
		applied = b.addFor(Purge, append(applied, changes...), func(c *decide.Change) bool {
			return c.Policies.PurgeOrder != nil && !c.IsTemporary() && !c.IsHookWithSharedID() && (last || *c.Policies.PurgeOrder < orders[i+1])
		})
		b.addFor(ReadExports, changes, func(c *decide.Change) bool { return work.Exporting[c.Key] && !c.IsHookWithSharedID() })
		if hasWave {
			b.add(Finish)
		}
		if hasWave && !last {
			b.add(Save)
		}
		b.endEvents()
	}
	return b.steps
}

// builder collects steps. They belong to its current wave.
type builder struct {
	steps    []Step
	wave     progress.Wave
	events   []event
	backends backends
}

func (b *builder) add(kind Kind, changes ...*decide.Change) {
	b.steps = append(b.steps, Step{Kind: kind, Wave: b.wave, Changes: changes})
}

// addFor adds a step for the chosen objects, if there are any. It returns the other objects.
func (b *builder) addFor(kind Kind, changes []*decide.Change, chosen func(*decide.Change) bool) []*decide.Change {
	if found := slices.DeleteFunc(slices.Clone(changes), func(c *decide.Change) bool { return !chosen(c) }); len(found) > 0 {
		b.add(kind, found...)
	}
	return slices.DeleteFunc(slices.Clone(changes), chosen)
}

// addBatches adds the steps that write the objects of a wave. A batch waits only for the objects that
// it needs, and for new types. All others are awaited once, at the end, because a workload may need an
// instance that comes after it.
func (b *builder) addBatches(batches [][]*decide.Change) {
	var written []*decide.Change
	for i, batch := range batches {
		last := i+1 == len(batches)
		if last && i > 0 && !slices.ContainsFunc(batch, func(c *decide.Change) bool { return !c.IsAwaited() }) {
			// The workloads of the wave may create these objects of others, and even their types.
			b.add(Await)
		}
		needed := b.backends.neededBy(batch, written)
		for _, change := range batch {
			needed = append(needed, change.Policies.DependsOn...)
		}
		if len(needed) > 0 {
			b.steps = append(b.steps, Step{Kind: AwaitNeeded, Wave: b.wave, IDs: needed})
		}
		b.addFor(Read, batch, isUnreadable)
		b.add(Write, batch...)
		written = append(written, batch...)
		defines := slices.ContainsFunc(batch, func(c *decide.Change) bool { return c.ID.GroupKind() == crd.Kind })
		if defines || last {
			b.add(Await)
		}
		if defines {
			b.add(Discover)
		}
	}
}

func isUnreadable(change *decide.Change) bool { return change.Unreadable }
