package generate

import (
	"encoding/json"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// shortestSecret is the minimum length of a text that is recognised as a generated value. Shorter
// texts may be equal by chance.
const shortestSecret = 6

// texts contains the identities of generated values by their texts: passwords, keys and
// certificates.
type texts map[string]string

// add adds a value. If several values have the same text, the first identity in alphabetical
// order is used, so that the result is always the same.
func (t texts) add(identity string, value component.GeneratedValue) {
	var text string
	if err := json.Unmarshal(value.Value, &text); err != nil {
		found := certificateOf(value.Value)
		t.addText(found.Cert, identity)
		if !strings.HasSuffix(value.Function, "WithKey") { // otherwise the key is that of another value
			text = found.Key
		}
	}
	t.addText(text, identity)
}

func (t texts) addText(text, identity string) {
	text = strings.TrimSpace(text)
	known, ok := t[text]
	comesFirst := !ok || identity < known
	if len(text) >= shortestSecret && comesFirst {
		t[text] = identity
	}
}

// recognise finds the generated values among the secret arguments of a call. Templates may have
// read them back from an object.
func (s *Session) recognise(c *call) {
	if len(secretArguments[c.function]) == 0 {
		return
	}
	if s.texts == nil {
		s.texts = texts{}
		for identity, value := range s.Values() {
			s.texts.add(identity, value)
		}
	}
	c.made = map[int]string{}
	for _, place := range secretArguments[c.function] {
		text, ok := c.arguments[place].(string)
		if !ok {
			text = certificateOf(c.arguments[place]).Cert
		}
		c.made[place] = s.texts[strings.TrimSpace(text)]
	}
}
