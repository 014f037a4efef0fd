package record

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// AddedField is a field or a list item of a live object that a client such as kubectl has set, and that the applied
// manifest lacks. Its value is not stored, because nothing says whether it is secret.
type AddedField struct {
	// Path has the elements of the field's path, as managedFields spells them. A member of a set is a value, so
	// [SetMember] stands in for it.
	Path []string `json:"path"`
	// Pointer is the same field as a JSON pointer into the live object, which ignore_fields can match.
	Pointer string `json:"pointer"`
	// Managers are the sorted names of the clients that manage the field.
	Managers []string `json:"managers"`
	// SurvivesApply means that no server-side apply removes the field, as with the annotation of kubectl rollout
	// restart. Only a replacement or a recreation of the object does.
	SurvivesApply bool `json:"survivesApply,omitempty"`
}

// SetMember returns the path element that stands for a member of a set, which is a list of plain values. It has a
// keyed hash of the value. Without a key, all members get the same element.
func SetMember(key []byte, member value.Value) fieldpath.PathElement {
	text := value.ToString(member)
	if member.IsString() {
		text = object.QuoteForDigest(member.AsString())
	}
	return fieldpath.ValueElement(value.NewValueInterface(object.KeyedHash(key, text)))
}

// StoredPath returns a path as [AddedField.Path] has it.
func StoredPath(key []byte, path fieldpath.Path) []string {
	elements := make([]string, len(path))
	for i, element := range path {
		if element.Value != nil {
			element = SetMember(key, *element.Value)
		}
		// Writing cannot fail, because the path was read from JSON.
		elements[i], _ = fieldpath.SerializePathElement(element)
	}
	return elements
}

// FieldPath returns the path of the field. ok is false if private state has a malformed one.
func (f AddedField) FieldPath() (path fieldpath.Path, ok bool) {
	for _, text := range f.Path {
		element, err := fieldpath.DeserializePathElement(text)
		if err != nil {
			return nil, false
		}
		path = append(path, element)
	}
	return path, len(path) > 0
}

// HasAddedFields reports whether the last refresh has found an [AddedField] in any object.
func (p Private) HasAddedFields() bool {
	return slices.ContainsFunc(p.Inventory, func(item PrivateItem) bool { return len(item.Added) > 0 })
}
