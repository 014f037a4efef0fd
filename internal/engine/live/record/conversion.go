package record

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Conversions are the values of post-build variables that were sent with another type than the planned one. They
// hold the text of each value, by JSON pointer.
//
// For example, a manifest has "value: ${PORT}", and PORT is 8080. YAML reads a number, and so does the plan. But the
// schema demands a string, so the cluster gets "8080". [object.OtherReading] turns either form into the other.
type Conversions map[string]string

// ConversionsOf finds the conversions by comparing an object's JSON in the plan with the object that was sent.
// It leaves out masked values, because the plan has only their masks.
func ConversionsOf(planned string, sent *component.Want) Conversions {
	if len(sent.Substituted) == 0 {
		// No variable has filled a field of the object.
		return nil
	}

	content, _ := object.DecodeCanonical(planned) // A delete hook has no planned JSON.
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

// Respelled returns the new texts of the values that are planned as before, but would be sent as another string.
// For example, YAML reads both false and off as the same boolean, so the digest of the object stays.
func (c Conversions) Respelled(want *component.Want) Conversions {
	changed := Conversions{}
	for pointer, sent := range c {
		value, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
		_, same := object.OtherReading(value, sent)

		// There is no text if the field no longer comes from a variable whose type is ambiguous.
		texts := variableTexts(want, pointer)
		hasOtherSpelling := len(texts) > 0 && !slices.Contains(texts, sent)
		if same && hasOtherSpelling {
			changed[pointer] = texts[0]
		}
	}
	return changed
}

// IsRespelled is like [Conversions.Respelled] for the masked value at a pointer, of which the record has only
// keyed hashes. key is the record's key for these hashes.
func (v MaskedValue) IsRespelled(key []byte, want *component.Want, pointer string) bool {
	if v.Sent == "" || len(key) == 0 {
		// The last apply has not converted the value, or there is no key to compare its hashes with.
		return false
	}

	value, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
	_, isString := value.(string)
	texts := variableTexts(want, pointer)
	if isString || len(texts) == 0 {
		// Only a number or a boolean from a variable can have several spellings.
		return false
	}

	sameValue := object.KeyedHash(key, object.LeafText(value)) == v.Hash
	wasSent := func(text string) bool { return object.KeyedHash(key, text) == v.Sent }
	return sameValue && !slices.ContainsFunc(texts, wasSent)
}

// IsSentAsText reports whether a field has the text of a variable that could also be a number or a boolean.
func IsSentAsText(sent *component.Want, pointer string) bool {
	value, _ := jsonvalue.ValueAt(sent.Object.Object, pointer)
	text, _ := value.(string)
	return slices.Contains(variableTexts(sent, pointer), text)
}

// variableTexts returns the value of a field as its variables spell it, such as "off", if that can be both a string
// and a number or boolean. A field can have several such texts after a patch has moved list items.
func variableTexts(want *component.Want, pointer string) (texts []string) {
	for _, field := range want.Substituted {
		if field.Pointer == pointer && field.Text != "" {
			texts = append(texts, field.Text)
		}
	}
	return texts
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

// Sent returns the planned object with the types and list items that were sent, to compare it with the live one.
// An apply does not send a list item that only repeats the one before it.
func (i *Item) Sent() (map[string]any, error) {
	content, err := object.DecodeCanonical(i.Planned)
	i.Converted.Swap(content)
	return jsonvalue.Repeats(i.Repeated).Drop(content), err
}

// LivePointer returns where the live object has the planned value at a JSON pointer. The two differ behind
// a repeated list item that was not sent.
func (i *Item) LivePointer(planned string) string {
	return jsonvalue.Repeats(i.Repeated).Shift(planned)
}

// LiveMasks returns the JSON pointers to the values of a live object that plans mask. key names the object in
// the inventory.
func (r *Record) LiveMasks(key string, live map[string]any) []string {
	pointers := slices.Sorted(maps.Keys(r.MaskedValues[key]))
	at := slices.IndexFunc(r.Inventory, func(item Item) bool { return item.Key == key })
	if at < 0 || len(pointers) == 0 {
		// There is no applied object to compare the live one with, or nothing is masked.
		return pointers
	}

	item := &r.Inventory[at]
	sent, _ := item.Sent() // An object that was never applied has no planned JSON.
	var masks []string
	for _, planned := range pointers {
		pointer := item.LivePointer(planned)
		masks = append(masks, pointer)

		// A list item can move, as when a webhook injects an environment variable before it. Both indexes
		// count then: after a failed apply, nothing says which of the two has the secret.
		if moved, ok := diff.Counterpart(pointer, sent, live); ok && moved != pointer {
			masks = append(masks, moved)
		}
	}
	return masks
}

// MaskedIn returns the values of a live object that plans mask.
func (r *Record) MaskedIn(key string, live map[string]any) (values []any) {
	for _, pointer := range r.LiveMasks(key, live) {
		if value, exists := jsonvalue.ValueAt(live, pointer); exists {
			values = append(values, value)
		}
	}
	return values
}
