package object

import (
	"math"
	"unicode/utf8"

	"go.yaml.in/yaml/v2"
)

// decodeSimple reads a document with the parser of [decodeAsJSON], but without the detour through
// JSON, which takes as long as the parser. It returns false if the document is invalid, has a key
// twice, or contains anything that JSON could change.
func decodeSimple(text []byte) (any, bool) {
	var parsed any
	if err := yaml.UnmarshalStrict(text, &parsed); err != nil {
		return nil, false
	}
	return simpleValue(parsed, 0)
}

// maxSimpleDepth leaves very deep documents to the limits of the JSON decoder.
const maxSimpleDepth = 1000

// simpleValue converts parsed YAML to the types of unstructured objects. ok is false if the way through JSON could give
// another result.
func simpleValue(parsed any, depth int) (value any, ok bool) {
	switch v := parsed.(type) {
	case nil, bool:
		return parsed, true
	case string:
		return parsed, utf8.ValidString(v) // JSON replaces invalid bytes, as from a !!binary value.
	case int:
		return int64(v), true
	case float64:
		// Through JSON, a whole number such as 1.0 becomes an integer, and infinity and NaN are errors. The first term
		// also refuses infinity, which Trunc leaves as it is.
		return parsed, v != math.Trunc(v) && !math.IsNaN(v)
	case []any:
		items := make([]any, len(v))
		for i, item := range v {
			items[i], ok = simpleValue(item, depth+1)
			if !ok {
				return nil, false
			}
		}
		return items, depth < maxSimpleDepth
	case map[any]any:
		entries := make(map[string]any, len(v))
		for key, item := range v {
			name, isText := key.(string)
			entries[name], ok = simpleValue(item, depth+1)
			// JSON turns a key such as 80 or true into a string.
			if !ok || !isText || !utf8.ValidString(name) {
				return nil, false
			}
		}
		return entries, depth < maxSimpleDepth
	}
	return nil, false
}
