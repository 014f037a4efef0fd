package send

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// suspects returns the fields that may belong to a former alternative: one of several fields that exclude each
// other, such as httpGet and tcpSocket in a probe. These are the maps that the manifest has dropped, and the
// defaults and CA bundles beside a field that it changes.
func (l leftovers) suspects() *fieldpath.Set {
	found := fieldpath.NewSet()
	changed := fieldpath.NewSet()

	// What the update removes. top is the largest part around the field that the manifest lacks.
	for path := range l.dropped.Union(l.takenOver).All() {
		top := outermost(path, func(outer fieldpath.Path) bool { return !fields.HasAtOrBelow(l.manifestLeaves, outer) })
		changed.Insert(top)
		// A whole map has left, such as httpGet, and may still hold defaults. A top-level map such as spec is no
		// suspect.
		if len(top) < len(path) && len(top) > 1 {
			found.Insert(top)
		}
	}

	// What the update adds or changes. A new map counts as one field.
	isNew := func(path fieldpath.Path) bool {
		_, exists := fields.At(l.live, path)
		return !exists
	}
	for path := range l.manifestLeaves.All() {
		is, _ := fields.At(l.manifest, path)
		was, _ := fields.At(l.live, path)
		if !equality.Semantic.DeepEqual(was, is) {
			changed.Insert(outermost(path, isNew))
		}
	}

	// The neighbours of these changes that the manifest lacks. One that no other manager has is likely a default.
	// A CA bundle counts although its injector manages it, because it belongs to the former choice.
	for path := range changed.All() {
		parent, _ := fields.At(l.live, path[:len(path)-1])
		siblings, _ := parent.(map[string]any)
		for name := range siblings {
			other := fields.Sibling(path, name)
			inManifest := fields.HasAtOrBelow(l.manifestLeaves, other)
			if !inManifest && (name == "caBundle" || !fields.HasAtOrBelow(l.heldByOthers, other)) {
				found.Insert(other)
			}
		}
	}

	// The metadata and the status have no alternatives.
	return fields.Filter(found, func(path fieldpath.Path) bool { return !cluster.IsMetadataOrStatus(path) })
}

// outermost returns the shortest beginning of a path that meets a condition, or else the whole path.
func outermost(path fieldpath.Path, condition func(fieldpath.Path) bool) fieldpath.Path {
	end := 1
	for end < len(path) && !condition(path[:end]) {
		end++
	}
	return path[:end].Copy()
}

// dryRunWithoutAlternatives looks for a valid PUT that also lacks some suspects. It keeps each suspect
// that the API server accepts. It returns the result and all that is removed. If it finds none, both are nil,
// and the error is that of the last dry run, if there was one.
//
// When a manifest chooses another alternative, defaults and injected fields of the former one stay, and the
// API server refuses the merge. No schema says which fields exclude each other. So dry runs find out.
func (m merge) dryRunWithoutAlternatives(ctx context.Context) (*unstructured.Unstructured, *fieldpath.Set, error) {
	known := m.fieldsToOmit()
	suspects := m.suspects().Difference(known)
	if suspects.Empty() {
		return nil, nil, nil
	}

	// If the object is refused even without all suspects, they are not the cause.
	removed := known.Union(suspects)
	result, err := m.dryRunPut(ctx, removed)
	if err != nil {
		return nil, nil, err
	}

	// Put the suspects back, one by one. One stays out if the API server refuses the object with it.
	for path := range suspects.All() {
		fewer := removed.Difference(fieldpath.NewSet(path.Copy()))
		other, err := m.dryRunPut(ctx, fewer)
		switch {
		case err == nil:
			result = other
			removed = fewer
		case cluster.ReasonOf(err) != cluster.Invalid && !cluster.IsImmutable(err):
			// The request has failed for another reason, such as an outage. Nothing proves that the field has to go.
			return nil, nil, err
		}
	}
	return result, removed, nil
}
