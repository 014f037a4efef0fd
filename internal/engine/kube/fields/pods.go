package fields

import (
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// DescribesPods reports whether the value at a path is a template or the spec of a pod, or is part of one. It goes by
// the names of fields, so that it also works for custom resources.
func DescribesPods(content map[string]any, path fieldpath.Path) bool {
	for i, element := range path {
		value, _ := At(content, path[:i+1])
		inside, _ := value.(map[string]any)
		isPodSpec := inside["containers"] != nil
		isTemplate := element.FieldName != nil && nameHas(*element.FieldName, "template")
		if isPodSpec || isTemplate {
			return true
		}
	}
	return false
}

// isAboutPods reports whether a key of a map describes pods. It does if it holds a template or containers, or if
// the map itself is the spec of a pod.
func isAboutPods(content map[string]any, key string) bool {
	switch content[key].(type) {
	case map[string]any, []any: // A label such as pod-template-hash is no template.
		if nameHas(key, "template", "containers") {
			return true
		}
	}
	return content["containers"] != nil
}

// holdsPods reports whether [isAboutPods] holds anywhere in a value.
func holdsPods(value any) bool {
	content, _ := value.(map[string]any)
	for key, child := range content {
		if isAboutPods(content, key) || holdsPods(child) {
			return true
		}
	}

	items, _ := value.([]any)
	return slices.ContainsFunc(items, holdsPods)
}

// nameHas reports whether a name contains one of the lower-case words, as "podTemplate" contains "template".
func nameHas(name string, words ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(strings.ToLower(name), word) })
}
