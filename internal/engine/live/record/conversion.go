package record

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Conversions are the values of variables that were sent with another type than the planned one. They hold the
// text of each value, by JSON pointer.
type Conversions map[string]string

// ConversionsOf compares a planned text with the object that was sent. It leaves out masked values.
func ConversionsOf(planned string, sent *component.Want) Conversions {
	if len(sent.Substituted) == 0 {
		return nil
	}
	content, _ := object.DecodeCanonical(planned) // A hook of a deletion has no text.
	all := Conversions{}
	for _, field := range sent.Substituted {
		was, _ := jsonvalue.ValueAt(content, field.Pointer)
		is, _ := jsonvalue.ValueAt(sent.Object.Object, field.Pointer)
		if other, ok := object.OtherReading(was, field.Text); ok && other == is {
			all[field.Pointer] = field.Text
		}
	}
	return all
}

// Swap turns the planned values in an object into the sent ones, or the reverse. It leaves drifted values alone.
func (c Conversions) Swap(content map[string]any) {
	for pointer, text := range c {
		value, _ := jsonvalue.ValueAt(content, pointer)
		if other, ok := object.OtherReading(value, text); ok {
			jsonvalue.SetValueAt(content, pointer, other)
		}
	}
}

// Sent returns the planned object with the types in which it was sent, to compare it with the live one.
func (i *Item) Sent() (map[string]any, error) {
	content, err := object.DecodeCanonical(i.Planned)
	i.Converted.Swap(content)
	return content, err
}
