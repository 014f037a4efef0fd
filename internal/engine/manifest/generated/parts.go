package generated

import (
	"encoding/json"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// The parts of a certificate.
const (
	certPart = "Cert"
	keyPart  = "Key"
)

// partsOf returns the texts of a value by name. A certificate has the parts Cert and Key. A string or a number has
// one part with an empty name. Values of any other form have none.
func partsOf(value component.GeneratedValue) map[string]string {
	var text string
	if json.Unmarshal(value.Value, &text) == nil {
		return map[string]string{"": text}
	}

	var pair struct {
		Cert string `json:"Cert"`
		Key  string `json:"Key"`
	}
	if json.Unmarshal(value.Value, &pair) == nil && pair.Cert != "" {
		return map[string]string{certPart: pair.Cert, keyPart: pair.Key}
	}

	var number json.Number
	if json.Unmarshal(value.Value, &number) == nil && number != "" {
		return map[string]string{"": number.String()}
	}
	return nil
}

// withParts is the reverse of [partsOf]: it returns a value with other texts, in the same JSON type. The value stays
// as it is if they do not fit that type, as with a word in place of a number.
func withParts(value component.GeneratedValue, texts map[string]string) component.GeneratedValue {
	var content any = texts[""]
	if texts[certPart] != "" {
		content = texts
	} else if value.Value[0] != '"' {
		// The JSON has no quotes, so the value is a number.
		content = json.Number(texts[""])
	}

	if encoded, err := json.Marshal(content); err == nil {
		value.Value = encoded
	}
	return value
}

// Without returns those values that another set does not have.
func Without(values, known component.Generated) component.Generated {
	rest := component.Generated{}
	for id, value := range values {
		if _, found := known[id]; !found {
			rest[id] = value
		}
	}
	return rest
}

// Times returns the values that are only a time, and therefore not secret.
func Times(values component.Generated) component.Generated {
	times := component.Generated{}
	for id, value := range values {
		if generate.KindOf(value.Function) == generate.Clock {
			times[id] = value
		}
	}
	return times
}

// WithoutTimes returns the values that may be secret.
func WithoutTimes(values component.Generated) component.Generated {
	return Without(values, Times(values))
}

// Texts returns the texts of all values that are secret.
func Texts(values component.Generated) []string {
	var all []string
	for _, value := range values {
		if generate.KindOf(value.Function) == generate.Clock {
			continue
		}
		for _, text := range partsOf(value) {
			all = append(all, text)
		}
	}
	return all
}
