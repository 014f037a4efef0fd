package drift

import (
	"context"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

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
	// byHand says that one of them is a client such as kubectl, and not a deployment tool.
	byHand bool
	// Before is the object without the edit.
	Before *unstructured.Unstructured
}

// EditSince returns what people or tools have done to the live object since the provider has written it; nil if
// nothing. written is the API server's answer to that write, so it already has the changes of admission. What
// controllers have written is no edit, because they respell values.
func (c Comparison) EditSince(
	ctx context.Context, s *session.Access, written *unstructured.Unstructured,
) (*Edit, error) {
	return c.editSince(ctx, s, written, isEditor)
}

// editSince returns the removed fields, and the changed ones whose manager counts.
func (c Comparison) editSince(
	ctx context.Context, s *session.Access, written *unstructured.Unstructured, counts func(fieldmanager.Owner) bool,
) (*Edit, error) {
	if reflect.DeepEqual(comparablePart(c.Planned, written.Object, nil), comparablePart(c.Planned, c.Live.Object, nil)) {
		// Only what no manifest has is different, such as the status. That usual case needs no schema.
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

	// A removed field has no manager. It is an edit, unless a controller has only dropped an empty value.
	edit := &Edit{
		Before: written,
		Fields: fields.Filter(changed, func(path fieldpath.Path) bool {
			_, exists := fields.At(c.Live.Object, path)
			return !exists && !projected.isOmittedSince(s, written, c.Live, path)
		}),
	}

	// Any other changed field is an edit if such a manager has it now.
	for _, owner := range s.Managers().Read(c.Live).Where(counts) {
		owned, err := owner.Fields()
		if err != nil {
			return nil, err
		}
		set := fields.Filter(changed, func(path fieldpath.Path) bool { return fields.Overlaps(owned, path) })
		if !set.Empty() {
			edit.Fields = edit.Fields.Union(set)
			edit.Managers = jsonvalue.Union(edit.Managers, []string{owner.Manager})
			edit.byHand = edit.byHand || s.Managers().EditsByHand(owner.Entry)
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
	// The plan has masks in place of secrets. The written object has the applied values, so that an edit of a secret
	// shows. The fields in ignore_fields get their live values instead, so that they never differ.
	applied := fields.FillFromLive(c.Planned, written.Object, c.Item.Ignored)
	for _, pointer := range c.Item.Ignored {
		value, _ := jsonvalue.ValueAt(c.Live.Object, pointer)
		jsonvalue.SetValueAt(applied, pointer, value)
	}
	return Project(ctx, s, applied, c.Live.Object)
}

// changedSince returns the applied fields that differ from the written object, and that a refresh would compare.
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
		// If a list now has two items with the same key, such as two variables with one name, the path only finds one.
		return !reflect.DeepEqual(was, is) || fields.IsAmbiguous(c.Live.Object, path)
	}), nil
}

// isEditor reports whether a field manager writes what people want: a deployment tool such as Helm, a client such as
// kubectl, or the web page of Argo CD. A write of the status edits no applied field.
func isEditor(o fieldmanager.Owner) bool {
	edits := o.Role == fieldmanager.Tool || o.Role == fieldmanager.Client || o.IsArgoCDServer()
	return edits && !o.IsOfStatus()
}

// isOmittedSince reports whether a missing field is an empty value that a controller has dropped from a custom
// resource since it was written. The author of a removal is unknown, so any other removal is an edit.
func (p *Projection) isOmittedSince(
	s *session.Access, written, live *unstructured.Unstructured, path fieldpath.Path,
) bool {
	kind := live.GroupVersionKind().GroupKind()
	if object.IsBuiltin(kind.Group) {
		// The API server has already dropped the empty values of a built-in kind in its answer to the write.
		return false
	}

	if was, _ := fields.At(written.Object, path); was == false {
		// Controllers leave a false in a field without a schema, such as the values of a HelmRelease. So a
		// person has removed it, unless a controller has rewritten that field.
		within, keeps := p.keepsFalse(live, patternOf(path))
		if keeps && !isRewritten(s, written.Object, live, within) {
			return false
		}
	}

	// The field may have left together with the maps around it. Judge the outermost value that is missing.
	for len(path) > 1 {
		if _, exists := fields.At(live.Object, path[:len(path)-1]); exists {
			break
		}
		path = path[:len(path)-1]
	}
	value, _ := fields.At(written.Object, path)

	// Find the controllers that have written since, which has changed their entries in managedFields.
	before := written.GetManagedFields()
	writers := s.Managers().Read(live).Where(func(o fieldmanager.Owner) bool {
		isSameEntry := func(former fieldmanager.Entry) bool { return reflect.DeepEqual(former, o.Entry) }
		return o.Role == fieldmanager.Other && !slices.ContainsFunc(before, isSameEntry)
	})
	if fields.IsZero(value) {
		// A controller that only drops false, "" or [] leaves no trace but its write of the status. So any write of a
		// controller explains the removal. IsOmissible excludes an empty label, which differs from a missing one.
		return len(writers) > 0 && fields.IsOmissible(lastName(path[:len(path)-1]), value)
	}

	// For a 0, or a map of empty values, a controller must have written more than the status. Switches are maps that
	// turn a feature on just by existing, such as "automated: {}" in Argo CD, so their removal is an edit. IsBlank
	// recognises them by their key, so the value is wrapped in a map.
	wroteObject := writers.Any(fieldmanager.Owner.IsController)
	return wroteObject && fields.IsBlank(map[string]any{lastName(path): value}, operators.EmptyMapsOf(kind).Switches)
}
