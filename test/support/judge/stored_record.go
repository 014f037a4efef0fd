package judge

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// storedRecord is what the laws read of a component's record. It is zero for a lost or damaged one.
type storedRecord struct {
	Phase     string
	Generated map[string]struct {
		Function string
		Value    json.RawMessage
	}
}

// recordsOf returns the record of a component before the apply, and now.
func (h *hearing) recordsOf(component string) (before, after storedRecord) {
	unpack := func(side func(States) *unstructured.Unstructured) storedRecord {
		id := recordOf(component)
		secret := side(h.read(id))
		packed := entryOfSecret(secret, recordEntry)
		for name := range strings.FieldsFuncSeq(string(entryOfSecret(secret, chunksEntry)), func(c rune) bool { return c == ',' }) {
			id.Name = name
			packed = append(packed, entryOfSecret(side(h.read(id)), recordEntry)...)
		}

		var record storedRecord
		content, err := gzip.NewReader(bytes.NewReader(packed))
		if err != nil || json.NewDecoder(content).Decode(&record) != nil {
			return storedRecord{}
		}
		return record
	}

	before = unpack(func(s States) *unstructured.Unstructured { return s.Before })
	after = unpack(func(s States) *unstructured.Unstructured { return s.After })
	return before, after
}

// entryOfSecret returns a decoded entry; nil if the Secret or the entry does not exist.
func entryOfSecret(secret *unstructured.Unstructured, key string) []byte {
	if secret == nil {
		return nil
	}
	decoded, _ := base64.StdEncoding.DecodeString(textAt(secret, "data", key)) // The API server has validated it.
	return decoded
}

// shortestPassword keeps a short suffix of a name from being found by chance.
const shortestPassword = 8

// randomTexts returns the generated values that can be passwords.
func (r storedRecord) randomTexts() (texts []string) {
	for _, generated := range r.Generated {
		var text string
		isText := json.Unmarshal(generated.Value, &text) == nil
		if isText && randomFunction.MatchString(generated.Function) && len(text) >= shortestPassword {
			texts = append(texts, text)
		}
	}
	return texts
}
