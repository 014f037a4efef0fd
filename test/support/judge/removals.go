package judge

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// kubectl begins the names of its field managers.
const kubectl = "kubectl"

var (
	// helmManager also matches the Helm provider.
	helmManager = regexp.MustCompile(`^(terraform-provider-)?helm`)
	// copyOfOthers matches the fields that only repeat other ones.
	copyOfOthers = regexp.MustCompile(`/last-applied-configuration$|\.spec\.serviceAccount$`)
)

// removal is a single value, or a whole item of a list, that a field manager had set and that an object has lost.
// path names items as the API server does.
type removal struct{ path, manager string }

func (r removal) isByHand() bool { return strings.HasPrefix(r.manager, kubectl) }

// removalsIn returns what an object has lost. It must exist before and after the apply.
func removalsIn(object States) (all []removal) {
	for _, entry := range object.Before.GetManagedFields() {
		var set fieldSet
		if entry.Subresource != "" || entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &set) != nil {
			continue
		}
		for _, path := range set.lostBetween("", object.Before.Object, object.After.Object) {
			if !copyOfOthers.MatchString(path) {
				all = append(all, removal{path: path, manager: entry.Manager})
			}
		}
	}
	return all
}

// lostBetween returns the paths of the set that only the first of two values has.
func (s fieldSet) lostBetween(path string, before, after any) (paths []string) {
	for _, name := range slices.Sorted(maps.Keys(s)) {
		was, is := memberOf(before, name), memberOf(after, name)
		isItem := !strings.HasPrefix(name, "f:")
		switch text := encoded(was); {
		case text == "null", text == "{}", text == "[]":
		case is == nil && (isItem || len(s[name]) == 0):
			paths = append(paths, path+partFor(name))
		default:
			paths = append(paths, s[name].lostBetween(path+partFor(name), was, is)...)
		}
	}
	return paths
}

// memberOf returns the field or item that has a name in managedFields; nil if there is none.
func memberOf(value any, name string) any {
	kind, text, _ := strings.Cut(name, ":")
	if fields, isMap := value.(map[string]any); isMap && kind == "f" {
		return fields[text]
	}

	list, _ := value.([]any)
	keys, _, isItem := readSide(text)
	if i := slices.IndexFunc(list, func(item any) bool { return isItem && holds(item, keys.value) }); i >= 0 {
		return list[i]
	}
	return nil
}

// partFor converts a name in managedFields to a part of a path, such as .env or [name="A"].
func partFor(name string) string {
	kind, text, _ := strings.Cut(name, ":")
	if kind == "f" {
		return "." + text
	}

	item, _, _ := readSide(text)
	keys, hasKeys := item.value.(map[string]any)
	if !hasKeys {
		return "[=" + text + "]"
	}
	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		pairs = append(pairs, key+"="+encoded(keys[key]))
	}
	return "[" + strings.Join(pairs, ",") + "]"
}
