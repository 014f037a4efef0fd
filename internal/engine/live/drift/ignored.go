package drift

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Ignored is what the patterns of ignore_fields select in a manifest and its live object.
type Ignored struct {
	// Fields are the ignored leaves of both objects.
	Fields *fieldpath.Set
	// Leaving are those of Fields whose list item the manifest lacks, such as the image of a renamed container. The
	// fields of an item that is ignored as a whole are not among them.
	Leaving *fieldpath.Set
	// Parts are pointers into values of the manifest that the API server only replaces as a whole.
	Parts []string
	// Keys match the list items of the two objects.
	Keys fields.ItemKeys
}

// Ignored returns what patterns of JSON pointers select. ours are the fields that the provider manages. It fails if a
// pattern selects the key of a list item without the rest of it.
func (p *Projection) Ignored(patterns []string, ours *fieldpath.Set) (Ignored, error) {
	selected, parts, err := p.Select(patterns)
	if err != nil {
		return Ignored{}, err
	}
	inManifest, err := p.Applied.ToFieldSet()
	if err != nil {
		return Ignored{}, err
	}
	inLive, err := p.Live.ToFieldSet()
	if err != nil {
		return Ignored{}, err
	}

	// An index in a pattern can select other items in the two objects, as after a new first container. The plan
	// masks by the manifest, so that decides. Only what others have added is also ignored by its live index.
	ignoredInManifest, others := p.movedFields(inLive.Leaves(), patterns)
	noLongerIgnored := others.Intersection(ours.Union(p.Fields))
	selected = selected.Union(ignoredInManifest).Difference(noLongerIgnored)

	return Ignored{
		Fields:  selected,
		Leaving: fields.Filter(selected, func(path fieldpath.Path) bool { return isLeaving(path, inManifest, selected) }),
		Parts:   parts,
		Keys:    fields.ItemKeys{Manifest: inManifest, Live: inLive},
	}, nil
}

// movedFields returns the live leaves whose list item has another index in the manifest. It divides them by whether
// a pattern covers them at that index.
func (p *Projection) movedFields(leaves *fieldpath.Set, patterns []string) (covered, others *fieldpath.Set) {
	covered = fieldpath.NewSet()
	others = fieldpath.NewSet()

	for path := range leaves.All() {
		inLive, _ := fields.PointerTo(p.Live.AsValue().Unstructured(), path)
		inManifest, _ := fields.Translate(inLive, path, p.Applied.AsValue().Unstructured())
		if inManifest == inLive {
			continue
		}

		if slices.ContainsFunc(patterns, func(pattern string) bool { return jsonvalue.Covers(pattern, inManifest) }) {
			covered.Insert(path.Copy())
		} else {
			others.Insert(path.Copy())
		}
	}
	return covered, others
}

// isLeaving reports whether a field is in a list item that the manifest lacks, and that is not ignored as a whole.
func isLeaving(path fieldpath.Path, inManifest, ignored *fieldpath.Set) bool {
	for i, element := range path[:len(path)-1] {
		item := path[:i+1]
		if element.Key == nil || inManifest.Has(item) {
			continue
		}

		// A key can only be ignored together with its whole item.
		isIgnored := func(key value.Field) bool {
			return ignored.Has(append(item.Copy(), fieldpath.FieldNameElement(key.Name)))
		}
		return !slices.ContainsFunc(*element.Key, isIgnored)
	}
	return false
}

// WithLiveValues returns the applied object with the live values of ignored fields. Its list items keep their order.
func (p *Projection) WithLiveValues(ignored *fieldpath.Set) (map[string]any, error) {
	content, err := p.Replace(fieldpath.NewSet(), ignored)
	keys := fields.Filter(p.Fields, isKeyOfItem)
	if err != nil || keys.Empty() {
		return content, err
	}

	// A merge takes the order of items from its argument, so Replace has given them the live one. That would undo a
	// new order of init containers. A second merge with only the applied keys restores it.
	inLiveOrder, err := p.Typed(&unstructured.Unstructured{Object: content})
	if err != nil {
		return nil, err
	}
	inAppliedOrder, err := inLiveOrder.Merge(p.Applied.ExtractItems(keys))
	if err != nil {
		return nil, err
	}
	return contentOf(inAppliedOrder)
}

// isKeyOfItem reports whether a field identifies its list item, as the name of a container does.
func isKeyOfItem(path fieldpath.Path) bool {
	if len(path) < 2 {
		return false
	}

	item := path[len(path)-2]
	field := path[len(path)-1]
	isField := func(key value.Field) bool { return field.Equals(fieldpath.FieldNameElement(key.Name)) }
	return item.Key != nil && slices.ContainsFunc(*item.Key, isField)
}
