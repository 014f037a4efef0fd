package drift

import (
	"context"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// An Edit is what people or tools have done to the applied fields of an object during an apply.
type Edit struct {
	Fields *fieldpath.Set
	// Managers have set the fields. The API server does not note who removes one.
	Managers []string
	// Before is the object without the edit.
	Before *unstructured.Unstructured
}

// EditSince returns the edit of the live object since the answer to its write; nil if there is none. That answer
// already has the changes of admission. What controllers have written is no edit, because they respell values.
func (c Comparison) EditSince(
	ctx context.Context, s *session.Access, written *unstructured.Unstructured,
) (*Edit, error) {
	if reflect.DeepEqual(compared(c.Planned, written.Object, nil), compared(c.Planned, c.Live.Object, nil)) {
		return nil, nil
	}
	projected, err := c.projectSince(ctx, s, written)
	if err != nil {
		return nil, err
	}
	changed, err := c.changedSince(ctx, s, projected, written)
	if err != nil {
		return nil, err
	}
	edit := &Edit{
		Before: written,
		Fields: fields.Filter(changed, func(path fieldpath.Path) bool {
			_, exists := fields.At(c.Live.Object, path)
			return !exists && !projected.isOmittedSince(s, written, c.Live, path)
		}),
	}
	for _, entry := range c.Live.GetManagedFields() {
		if !isEditor(s, c.Live, entry) {
			continue
		}
		owned, err := cluster.FieldsOf(entry)
		if err != nil {
			return nil, err
		}
		set := fields.Filter(changed, func(path fieldpath.Path) bool { return fields.Overlaps(owned, path) })
		if !set.Empty() {
			edit.Fields = edit.Fields.Union(set)
			edit.Managers = jsonvalue.Union(edit.Managers, []string{entry.Manager})
		}
	}
	if edit.Fields.Empty() {
		return nil, nil
	}
	return edit, nil
}

// projectSince is like [Comparison.Project] for an object of which an earlier state is known.
func (c Comparison) projectSince(
	ctx context.Context, s *session.Access, written *unstructured.Unstructured,
) (*Projection, error) {
	// The earlier state has the values behind the masks, and the live one those that are ignored.
	applied := fields.Fill(c.Planned, written.Object, c.Item.Ignored)
	for _, pointer := range c.Item.Ignored {
		value, _ := jsonvalue.ValueAt(c.Live.Object, pointer)
		jsonvalue.SetValueAt(applied, pointer, value)
	}
	return Project(ctx, s, applied, c.Live.Object)
}

// changedSince returns the applied fields that differ from an earlier state, and that a refresh would compare.
func (c Comparison) changedSince(
	ctx context.Context, s *session.Access, projected *Projection, written *unstructured.Unstructured,
) (*fieldpath.Set, error) {
	unexpected, err := projected.unexpected(ctx, s, c.Item, c.Live)
	if err != nil {
		return nil, err
	}
	withoutIgnored := func(obj *unstructured.Unstructured) any {
		return jsonvalue.Without(obj.Object, c.Item.IgnoredPatterns)
	}
	before := withoutIgnored(written)
	after := withoutIgnored(c.Live)
	return fields.Filter(unexpected.Leaves(), func(path fieldpath.Path) bool {
		was, _ := fields.At(before, path)
		is, _ := fields.At(after, path)
		return !reflect.DeepEqual(was, is) || fields.IsAmbiguous(c.Live.Object, path)
	}), nil
}

func isEditor(s *session.Access, live *unstructured.Unstructured, entry metav1.ManagedFieldsEntry) bool {
	role := s.Managers().Among(live.GetManagedFields(), entry)
	edits := role == fieldmanager.Tool || role == fieldmanager.Client || fieldmanager.IsArgoCDServer(entry)
	return edits && entry.Subresource != "status"
}

// isOmittedSince reports whether a missing field is an empty value that a controller has dropped from a custom
// resource since it was written. The author of a removal is unknown, so any other removal is an edit.
func (p *Projection) isOmittedSince(
	s *session.Access, written, live *unstructured.Unstructured, path fieldpath.Path,
) bool {
	kind := live.GroupVersionKind().GroupKind()
	if object.IsBuiltin(kind.Group) {
		return false
	}
	if was, _ := fields.At(written.Object, path); was == false {
		within, keeps := p.keepsFalse(live, patternOf(path))
		if keeps && !isRewritten(s, written.Object, live, within) {
			return false
		}
	}
	for len(path) > 1 {
		if _, exists := fields.At(live.Object, path[:len(path)-1]); exists {
			break
		}
		path = path[:len(path)-1]
	}
	value, _ := fields.At(written.Object, path)
	writers := slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		isController := s.Managers().Among(live.GetManagedFields(), entry) == fieldmanager.Other
		isSameEntry := func(former metav1.ManagedFieldsEntry) bool { return reflect.DeepEqual(former, entry) }
		return !isController || slices.ContainsFunc(written.GetManagedFields(), isSameEntry)
	})
	if fields.IsZero(value) {
		// A controller that only drops values leaves no other trace than its status.
		return len(writers) > 0 && fields.IsOmissible(lastName(path[:len(path)-1]), value)
	}
	wroteObject := slices.ContainsFunc(writers, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Subresource == ""
	})
	return wroteObject && fields.IsBlank(map[string]any{lastName(path): value}, operators.EmptyMapsOf(kind).Switches)
}
