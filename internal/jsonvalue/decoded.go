package jsonvalue

import "maps"

// EachMap calls a function for each item of a list that is a map.
func EachMap(list any, call func(map[string]any)) {
	items, _ := list.([]any)
	for _, item := range items {
		if content, ok := item.(map[string]any); ok {
			call(content)
		}
	}
}

// Merge merges maps recursively and replaces all other values. It changes neither of its arguments.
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
