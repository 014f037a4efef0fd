package drift

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// A removedFalse is an applied false that the live object lacks, in a place where controllers would keep it. So a
// person has probably removed it, which is drift.
//
// Controllers drop a false from the typed fields of a custom resource, where false and nothing are the same. Elsewhere,
// a default can take its place, as for "enabled: false" in the values of a HelmRelease.
type removedFalse struct {
	pointer string
	// within is the field whose content controllers leave as it is, such as these values.
	within jsonvalue.Path
}

// isUntyped reports whether only the lack of a schema suggests that controllers keep the false. For a known
// operator, within is the field itself.
func (r removedFalse) isUntyped() bool { return r.within.Pointer() != r.pointer }

// removedFalses returns each [removedFalse] of the live object. remaining is the result of [Projection.withoutOmitted],
// which lacks every false that a controller may have omitted.
func (p *Projection) removedFalses(remaining map[string]any, live *unstructured.Unstructured) (all []removedFalse) {
	for at, leaf := range jsonvalue.Leaves(p.Applied.AsValue().Unstructured()) {
		if leaf != false {
			continue
		}
		if _, remains := jsonvalue.ValueAt(remaining, at.Pointer()); remains {
			continue
		}
		if within, keeps := p.keepsFalse(live, slices.Clone(at)); keeps {
			all = append(all, removedFalse{at.Pointer(), within})
		}
	}
	return all
}

// PossiblyRemovedFalses returns the sorted pointers to each missing false that a person or a controller may have
// removed. Some CRDs have no schema, although their controller decodes them into types.
func (c Comparison) PossiblyRemovedFalses(ctx context.Context, s *session.Access) ([]string, error) {
	projected, err := c.Project(ctx, s)
	if err != nil {
		return nil, err
	}
	remaining, err := projected.withoutOmitted(s, c.Live)
	if err != nil {
		return nil, err
	}

	var pointers []string
	for _, removed := range projected.removedFalses(remaining, c.Live) {
		if removed.isUntyped() {
			pointers = append(pointers, removed.pointer)
		}
	}
	slices.Sort(pointers)
	return pointers, nil
}

// restore puts the false back, with the maps that have left with it.
func (r removedFalse) restore(content map[string]any) {
	pointer := r.pointer
	value := any(false)
	for {
		last := strings.LastIndex(pointer, "/")
		_, exists := jsonvalue.ValueAt(content, pointer[:last])
		// At 0, the parent is the object itself.
		if exists || last == 0 {
			jsonvalue.PutValueAt(content, pointer, value)
			return
		}

		// The parent is missing, too. Wrap the value in it, and try one level up.
		value = map[string]any{jsonvalue.Unescape(pointer[last+1:]): value}
		pointer = pointer[:last]
	}
}

// keepsFalse reports whether controllers keep a false at a path, and returns [removedFalse.within]. What is known about
// the operator, such as Argo CD, decides first. Otherwise, they keep it where the CRD declares no fields.
func (p *Projection) keepsFalse(
	live *unstructured.Unstructured, at jsonvalue.Path,
) (within jsonvalue.Path, keeps bool) {
	known := operators.EmptyMapsOf(live.GroupVersionKind().GroupKind())
	matches := func(pattern string) bool { return overlap(strings.Split(pattern, "/")[1:], at) }

	// KeptFalse comes first, because it has the exceptions within the maps of Dropped.
	switch {
	case slices.ContainsFunc(known.KeptFalse, matches):
		return at, true
	case slices.ContainsFunc(known.Dropped, matches):
		return nil, false
	}
	return p.untypedAbove(live, at)
}

// untypedPrefix begins the names of the types that a converter gives to unknown fields.
const untypedPrefix = "__untyped_"

// untypedAbove returns the outermost field above a path that preserves unknown fields. Without a published
// schema, that is the whole object. It finds none if the schema declares the path, also beside unknown fields.
func (p *Projection) untypedAbove(
	live *unstructured.Unstructured, at jsonvalue.Path,
) (_ jsonvalue.Path, found bool) {
	// An empty object always fits the schema, so an error means that the kind has none.
	empty := &unstructured.Unstructured{}
	empty.SetGroupVersionKind(live.GroupVersionKind())
	root, err := p.published.ObjectToTyped(empty)
	if err != nil {
		return nil, true
	}

	// Walk down the schema along the path, until a map preserves a field that it does not declare.
	ref := root.TypeRef()
	outermost := len(at)
	for i, token := range at {
		switch atom, _ := root.Schema().Resolve(ref); {
		case atom.Map != nil:
			// ElementType is the type of the keys that the map does not declare.
			ref = atom.Map.ElementType
			preserves := ref.NamedType != nil && strings.HasPrefix(*ref.NamedType, untypedPrefix)
			if preserves {
				outermost = min(outermost, i)
			}
			if field, declared := atom.Map.FindField(token); declared {
				ref = field.Type
			} else if preserves {
				return at[:outermost], true
			}
		case atom.List != nil:
			ref = atom.List.ElementType
		}
	}
	return nil, false
}

// isRewritten reports whether a controller has set a value within a field since an earlier state, which can be nil.
// That shows that it decodes the field, and may drop a false after all. An annotation or a status does not show it.
func isRewritten(
	s *session.Access, earlier map[string]any, live *unstructured.Unstructured, within jsonvalue.Path,
) bool {
	isChangedWithin := func(path fieldpath.Path) bool {
		was, _ := fields.At(earlier, path)
		is, _ := fields.At(live.Object, path)
		return !cluster.IsMetadataOrStatus(path) && overlap(patternOf(path), within) && !reflect.DeepEqual(was, is)
	}

	return s.Managers().Read(live).Any(func(o fieldmanager.Owner) bool {
		// Any unknown manager counts as a controller, except for the web page of Argo CD, where people edit.
		if !o.IsController() || o.IsArgoCDServer() {
			return false
		}
		owned, err := o.Fields()
		return err == nil && !fields.Filter(owned.Leaves(), isChangedWithin).Empty()
	})
}

// patternOf returns the names in a path, with "*" for each list item.
func patternOf(path fieldpath.Path) jsonvalue.Path {
	pattern := slices.Repeat(jsonvalue.Path{"*"}, len(path))
	for i, element := range path {
		if element.FieldName != nil {
			pattern[i] = *element.FieldName
		}
	}
	return pattern
}

// overlap reports whether a pattern matches a path, or a field above or below it.
func overlap(pattern, path jsonvalue.Path) bool {
	n := min(len(pattern), len(path))
	return slices.EqualFunc(pattern[:n], path[:n], func(a, b string) bool { return a == b || a == "*" })
}
