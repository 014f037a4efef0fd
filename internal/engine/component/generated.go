package component

import "encoding/json"

// Generated are the values that templates have generated, by the identity of the call.
type Generated map[string]GeneratedValue

// GeneratedValue is the result of one call of a function that is random or reads the clock.
//
// Records store it under the names of the tags. With other tags, components would lose their passwords.
type GeneratedValue struct {
	// Function is the name of the function, such as "randAlphaNum" or "genCA".
	Function string `json:"Function"`
	// Place describes the call for users: "templates/secret.yaml: randAlphaNum 10".
	Place string `json:"Place"`
	// Value is the result as JSON. A certificate has the fields Cert and Key. For a function that
	// reads the clock, it is the time.
	Value json.RawMessage `json:"Value"`
	// SignedBy is the identity of the generated value from which this one derives: the CA that
	// signed a certificate, or the password of a hash. It is empty if there is none. To generate a
	// value again, also remove the values that derive from it.
	SignedBy string `json:"SignedBy"`
}

// Instability describes how an object changes when the same input is rendered again.
type Instability string

const (
	// NondeterministicContent means that the object always exists, but its content changes.
	NondeterministicContent Instability = "content"
	// NondeterministicIdentity means that the next rendering has another object instead, usually with
	// another name. Such an object is recreated each time.
	NondeterministicIdentity Instability = "identity"
)

// HelmGeneratedField is a field of an object that keeps the text which it had at a takeover. It derives from a
// generated value that cannot be read back, such as the password behind a checksum.
type HelmGeneratedField struct {
	// Object is the key of the object, and Pointer the JSON pointer to the field.
	Object  string `json:"object"`
	Pointer string `json:"pointer"`
	// Text replaces the rendered text, as long as that has the digest Rendered.
	Text     string `json:"text"`
	Rendered string `json:"rendered"`
}
