package desired

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Future answers lookups as the cluster will after other components of the run have been applied. A plan renders
// with it to find out whether these components change the objects. It notes what templates find, and serves one
// rendering at a time.
type Future struct {
	// Effects are the changes that the other components have announced.
	Effects forecast.Effects
	// Assumed are missing objects that templates find nevertheless, without any content.
	Assumed []lookup.Query
	// Matches are those of the changes that templates have seen.
	Matches []forecast.Match
	// FoundNew means that templates have asked for a new object by its name. The cluster fills in some of its
	// fields, so no rendering can show that the object makes no difference.
	FoundNew bool
	// LookedUp means that templates have made a lookup. Missed are the lookups to which a further object could
	// make a difference: those for a list, and those that have found nothing.
	LookedUp bool
	Missed   []lookup.Query
	// Asked are the API versions that templates have asked for, also in renderings that have failed.
	Asked component.AskedAPIs
}

// WithFuture returns a renderer whose templates look up objects in a future. It shares no results with this one.
func (r *Renderer) WithFuture(future *Future) *Renderer {
	return &Renderer{Inputs: r.Inputs, future: future}
}

// wrapLookup returns a lookup that asks the cluster with ask, and adds the changes of the future to each answer.
// Without a future, it returns ask.
func (f *Future) wrapLookup(ask lookup.Func) lookup.Func {
	if f == nil {
		return ask
	}
	return func(q lookup.Query) (map[string]any, error) {
		f.LookedUp = true
		present, err := ask(q)
		if err != nil {
			return nil, err
		}
		answer := f.Effects.Answer(q, present)

		isList := q.Name == ""
		isNew := !isList && present == nil && answer != nil
		f.Matches = append(f.Matches, f.Effects.Matches(q)...)
		f.FoundNew = f.FoundNew || isNew
		if isList || answer == nil {
			f.Missed = append(f.Missed, q)
		}

		if !isList && slices.Contains(f.Assumed, q) {
			// The caller wants to know whether the mere existence of the object helps the templates.
			return map[string]any{
				"apiVersion": q.APIVersion,
				"kind":       q.Kind,
				"metadata":   map[string]any{"name": q.Name, "namespace": q.Namespace},
			}, nil
		}
		return answer, nil
	}
}

// Differences returns the sorted keys of the objects that another rendering adds, and of those that it changes
// or omits. Fields that differ in every rendering do not count.
func (r *Rendered) Differences(other *Rendered) (added, changed []string) {
	before := r.byKey()
	after := other.byKey()
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if before[key] == nil {
			added = append(added, key)
		}
	}

	for _, key := range slices.Sorted(maps.Keys(before)) {
		was := before[key]
		is := after[key]
		// A field that is newly generated in both renderings, such as a password, always differs.
		counts := func(pointer string) bool {
			return !slices.Contains(was.NondeterministicFields, pointer) ||
				!slices.Contains(is.NondeterministicFields, pointer)
		}
		if is == nil || slices.ContainsFunc(jsonvalue.Differences(was.Object.Object, is.Object.Object), counts) {
			changed = append(changed, key)
		}
	}
	return added, changed
}

// byKey returns all objects of the rendering. The key of a hook in Hooks includes its event, because a regular
// object may have the same ID.
func (r *Rendered) byKey() map[string]*component.Want {
	all := map[string]*component.Want{}
	for _, want := range slices.Concat(r.Wants, r.Awaited, r.Unwanted) {
		all[want.Key] = want
	}
	for _, hook := range r.Hooks {
		all[hook.InventoryKey()] = hook.Want
	}
	return all
}
