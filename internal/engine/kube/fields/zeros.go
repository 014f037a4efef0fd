package fields

import (
	"maps"
	"slices"
)

// IsZero reports whether a value is false, an empty string or an empty list. Controllers omit these when they
// write an object back.
func IsZero(value any) bool {
	items, isList := value.([]any)
	isEmptyList := isList && len(items) == 0
	return isEmptyList || value == false || value == ""
}

// IsBlank reports whether a value is null or 0, [IsZero] holds for it, or it is a map of such values. switches
// are the keys that turn something on just by existing, such as "automated: {}" in Argo CD. A map with one is not
// blank.
func IsBlank(value any, switches []string) bool {
	content, isMap := value.(map[string]any)
	for key, child := range content {
		isSwitch := child != nil && slices.Contains(switches, key)
		if isSwitch || !IsBlank(child, switches) {
			return false
		}
	}
	return isMap || value == nil || value == int64(0) || IsZero(value)
}

// IsOmissible reports whether a controller may omit a value when it writes an object back. mapName is the name of the
// map that has the value. An empty label or annotation must stay, because it differs from a missing one.
func IsOmissible(mapName string, value any) bool {
	isEmptyLabel := value == "" && nameHas(mapName, "labels", "annotations", "selector")
	return IsZero(value) && !isEmptyLabel
}

// WithoutOmitted returns the applied value of the named field without the empty values that a controller has omitted
// from the live one, so that they do not count as drift. See [IsOmissible].
func WithoutOmitted(name string, applied, live any) any {
	switch asked := applied.(type) {
	case map[string]any:
		has, remains := live.(map[string]any)
		rest := maps.Clone(asked)
		for key, value := range asked {
			switch {
			case !remains, isAboutPods(asked, key): // Omissions are drift if the whole map has vanished, or in a pod template.
			case has[key] == nil && IsOmissible(name, value):
				delete(rest, key)
			default:
				rest[key] = WithoutOmitted(key, value, has[key])
			}
		}
		return rest
	case []any:
		has, _ := live.([]any)
		rest := slices.Clone(asked)
		// An item with a changed value has drifted anyway, and stays whole. Items have no name to pass on.
		for i, j := range intactItems(asked, has) {
			rest[i] = WithoutOmitted("", asked[i], has[j])
		}
		return rest
	}
	return applied
}
