package object

import "strings"

// Substituted is a field that variables have filled.
type Substituted struct {
	Pointer string `json:"pointer"`
	// Names are those of the variables.
	Names []string `json:"names"`
	// Text is the value as it was written, if it can be both a string and a number or boolean. Only the
	// schema of the cluster can tell which. Text is empty for all other values.
	Text string `json:"text,omitempty"`
}

// ResolveScalar returns the number, boolean or null that Kubernetes reads in a plain scalar. ok is false for a string.
func ResolveScalar(text string) (value any, ok bool) {
	parsed, err := DecodeValue([]byte("key: " + text))
	entries, isMap := parsed.(map[string]any)
	if err != nil || !isMap {
		return nil, false
	}
	_, isString := entries["key"].(string)
	return entries["key"], !isString
}

// OtherReading returns the other type that a field with a [Substituted.Text] can have. For the text 8080, it turns the
// string "8080" into the number, and the number into the string. ok is false if the value is neither of them.
func OtherReading(value any, text string) (other any, ok bool) {
	if text == "" {
		return nil, false // The field has only one reading.
	}

	typed, _ := ResolveScalar(text)
	if has, isString := value.(string); isString {
		return typed, strings.TrimSpace(has) == text
	}
	return text, LeafText(value) == LeafText(typed)
}
