package generate

import (
	"encoding/json"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// shortestSecret is the minimum length of a text that is recognised as a generated value. Shorter
// texts may be equal by chance.
const shortestSecret = 6

// textIndex contains the identities of generated values by their texts: passwords, keys and
// certificates.
type textIndex map[string]string

// add adds the texts of a generated value: the string itself, or a certificate and its key.
func (t textIndex) add(identity string, value component.GeneratedValue) {
	var text string
	if err := json.Unmarshal(value.Value, &text); err != nil {
		// The value is no string. Unless it is a certificate, both texts are empty, and are not added.
		found := certificateOf(value.Value)
		t.addText(found.Cert, identity)
		// A function such as genCAWithKey got its key as an argument, so the key is not this value's own.
		if !strings.HasSuffix(value.Function, "WithKey") {
			text = found.Key
		}
	}
	t.addText(text, identity)
}

// addText adds a text, unless it is too short. If several values have the same text, the first identity in
// alphabetical order wins, so that the result does not depend on the order of a map.
func (t textIndex) addText(text, identity string) {
	text = strings.TrimSpace(text)
	known, ok := t[text]
	comesFirst := !ok || identity < known
	if len(text) >= shortestSecret && comesFirst {
		t[text] = identity
	}
}

// findGeneratedSecrets notes in the call which of its secret arguments are generated values, as in bcrypt $password.
// It compares texts, because a template may have read the password back from a Secret with lookup.
func (s *Session) findGeneratedSecrets(c *call) {
	if len(secretArguments[c.function]) == 0 {
		return
	}
	if s.identityByText == nil {
		s.identityByText = textIndex{}
		for identity, value := range s.Values() {
			s.identityByText.add(identity, value)
		}
	}

	c.generatedSecrets = map[int]string{}
	for _, index := range secretArguments[c.function] {
		text, ok := c.arguments[index].(string)
		if !ok {
			// The only secret argument that is no string is a CA.
			text = certificateOf(c.arguments[index]).Cert
		}
		c.generatedSecrets[index] = s.identityByText[strings.TrimSpace(text)]
	}
}
