package jsonvalue

import (
	"bytes"
	"encoding/json"
	"maps"
)

// EachMap calls a function for each item of a list that is a map.
func EachMap(list any, call func(map[string]any)) {
	for _, item := range Items(list) {
		if content, ok := item.(map[string]any); ok {
			call(content)
		}
	}
}

// Merge merges maps recursively. For all other values, over wins. It changes neither of its arguments.
func Merge(under, over map[string]any) map[string]any {
	all := make(map[string]any, len(under)+len(over))
	maps.Copy(all, under)

	for key, value := range over {
		below, isMap := all[key].(map[string]any)
		above, alsoMap := value.(map[string]any)
		if isMap && alsoMap {
			all[key] = Merge(below, above)
			continue
		}
		all[key] = value
	}
	return all
}

// At returns a field inside of maps, or nil.
func At(value any, path ...string) any {
	for _, name := range path {
		fields, _ := value.(map[string]any)
		value = fields[name]
	}
	return value
}

// Items returns the items of a list. Other values have none.
func Items(value any) []any {
	list, _ := value.([]any)
	return list
}

// MapIn returns the map under a key; nil if there is none.
func MapIn(parent map[string]any, key string) map[string]any {
	child, _ := parent[key].(map[string]any)
	return child
}

// Decoder reads JSON without rounding its numbers.
func Decoder(text []byte) *json.Decoder {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	return decoder
}

// Object decodes a JSON object with exact numbers. It returns nil for invalid JSON, a list or a single text or number.
func Object(text string) any {
	var content map[string]any
	if Decoder([]byte(text)).Decode(&content) != nil {
		return nil
	}
	return content
}
