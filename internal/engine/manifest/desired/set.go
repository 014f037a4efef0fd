package desired

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// Request says which revision of a component to render.
type Request struct {
	Component component.Component
	record.Baseline
	Inputs  *inputs.Set
	Release ReleaseState
	// Continued says that an apply is under way, and plans its remaining waves again.
	Continued bool
}

// Set holds the objects that one revision of a component should have.
type Set struct {
	Rendered *Rendered
	// Running are the objects of a stopped component as its manifests have them; nil for others.
	Running *Rendered
	// UsesUnknown tells, for each object by key, whether it depends on unknown variables or exports.
	UsesUnknown map[string]bool
	// Renewed are the stored values that the apply replaces by new ones; nil if it replaces none.
	Renewed component.Generated
	// HelmGeneratedFields are the fields that keep their texts from a takeover. MayHideChanges are the new ones among
	// them that may hide a change of the source.
	HelmGeneratedFields []component.HelmGeneratedField
	MayHideChanges      []Field
	// Replaced are the fields whose existing values give way to generated ones.
	Replaced []Field
}

// Build returns the objects of a revision. If some manifests are invalid, it returns the other
// objects together with the error.
func (r *Renderer) Build(ctx context.Context, req Request) (Set, error) {
	c, build := req.Component, r.renderGenerated
	if len(c.Unresolved) > 0 {
		build = r.renderUnresolved
	}
	set, err := build(ctx, req)
	if err != nil {
		return set, err
	}
	set.Rendered, err = set.Rendered.withoutRepeatedBindings(req)
	if err != nil {
		return set, err
	}
	set.Rendered = set.Rendered.WithAutoscalers(c.ObjectNamespace()).withRecordedDigests(req.Record)
	if len(set.HelmGeneratedFields) > 0 {
		noteSecrets(r.Inputs.Access, set.Rendered)
	}
	set.Rendered = set.Rendered.WithHooksFor(req).withRepeatedJobs(req, r.Inputs.Access.Options.AnnotationPrefix)
	if len(set.UsesUnknown) > 0 {
		usesUnknown := map[string]bool{}
		for _, want := range set.Rendered.Wants {
			usesUnknown[want.Key] = set.UsesUnknown[want.Key] && !want.IsInactiveHook()
		}
		set.UsesUnknown = usesUnknown
	}
	if c.Stopped {
		set.Running, set.Rendered = set.Rendered, set.Rendered.Stopped(c.ObjectNamespace(), c.StopDaemonSets)
	}
	if set.UsesUnknown == nil {
		set.UsesUnknown = map[string]bool{}
	}
	set.noteUnknownTargets(c.ObjectNamespace())
	for _, name := range c.UnknownExports() {
		for _, want := range set.Rendered.Wants {
			if slices.Contains(want.Reads, name) && !want.IsInactiveHook() {
				set.UsesUnknown[want.Key] = true
			}
		}
	}
	// An export may name a hook that is now omitted.
	wants := slices.Concat(set.Rendered.Wants, set.Rendered.Awaited)
	return set, errors.Join(exportProblems(c, wants, r.Inputs.Access.Options.AnnotationPrefix)...)
}

// GeneratedValues returns the values that the record keeps after an apply. A value that was to be
// replaced stays if no template asked for a new one.
func (s Set) GeneratedValues() component.Generated {
	if s.Renewed == nil {
		return s.Rendered.Generated
	}
	return merged(s.Renewed, s.Rendered.Generated)
}

// Unresolved returns the sorted keys of the objects that depend on variables whose values are not
// known yet.
func (s Set) Unresolved() []string {
	var keys []string
	for _, key := range slices.Sorted(maps.Keys(s.UsesUnknown)) {
		if s.UsesUnknown[key] {
			keys = append(keys, key)
		}
	}
	return keys
}

// IsUnresolved reports whether the content of an object depends on values that are not known yet.
func (s Set) IsUnresolved(key string) bool { return s.UsesUnknown[key] }

// Awaits reports whether the component only waits for an object.
func (r *Rendered) Awaits(key string) bool {
	return slices.ContainsFunc(r.Awaited, func(want *component.Want) bool { return want.Key == key })
}
