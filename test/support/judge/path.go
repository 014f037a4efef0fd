package judge

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// step leads to the field of a map, or else to the item of a list.
type step struct {
	field  string
	isItem bool
	index  int
}

// place is a value in an object, and the way to it.
type place struct {
	steps []step
	value any
}

func (p place) below(s step, value any) place {
	return place{steps: append(slices.Clip(p.steps), s), value: value}
}

// itemKeys are the fields by which a path can name the item of a list.
var itemKeys = []string{"name", "containerPort", "port", "mountPath", "devicePath", "topologyKey", "ip", "key", "type"}

// find returns the places that a path such as ".spec.containers[web].image" can mean. There can be several, because
// the names of fields can contain dots.
func (p place) find(path string) (found []place) {
	if path == "" {
		return []place{p}
	}
	switch value := p.value.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			if rest, ok := strings.CutPrefix(path, "."+name); ok {
				found = append(found, p.below(step{field: name}, value[name]).find(rest)...)
			}
		}
	case []any:
		for i, rest := range itemsAt(value, path) {
			found = append(found, p.below(step{isItem: true, index: i}, value[i]).find(rest)...)
		}
	}
	return found
}

// itemsAt returns the indexes of the items with which a path can begin, and the rest of the path for each.
func itemsAt(list []any, path string) map[int]string {
	found := map[int]string{}
	for _, key := range itemKeys {
		for i, item := range list {
			fields, _ := item.(map[string]any)
			if rest, ok := strings.CutPrefix(path, fmt.Sprintf("[%v]", fields[key])); ok {
				found[i] = rest
			}
		}
		if len(found) > 0 {
			return found
		}
	}
	for i := range list {
		if rest, ok := strings.CutPrefix(path, "["+strconv.Itoa(i)+"]"); ok {
			found[i] = rest
		}
	}
	return found
}

// valueAt follows steps. It returns nil if they lead nowhere.
func valueAt(value any, steps []step) any {
	for _, s := range steps {
		fields, _ := value.(map[string]any)
		list, _ := value.([]any)
		if next, ok := fields[s.field]; ok && !s.isItem {
			value = next
		} else if s.isItem && s.index < len(list) {
			value = list[s.index]
		} else {
			return nil
		}
	}
	return value
}

// without returns a copy of a value that lacks what the steps lead to. They must exist.
func without(value any, steps []step) any {
	s, isLast := steps[0], len(steps) == 1
	if list, ok := value.([]any); ok {
		list = slices.Clone(list)
		if isLast {
			return slices.Delete(list, s.index, s.index+1)
		}
		list[s.index] = without(list[s.index], steps[1:])
		return list
	}
	fields, _ := value.(map[string]any)
	fields = maps.Clone(fields)
	if isLast {
		delete(fields, s.field)
	} else {
		fields[s.field] = without(fields[s.field], steps[1:])
	}
	return fields
}

var (
	partOfPath = regexp.MustCompile(`\[[^\]]*\]|\.[^.\[]*`)
	itemOfPath = regexp.MustCompile(`\[[^\]]*\]`)
)

// overlap reports whether a path of "details" and one of a warning lead to the same value, or one of them into
// the other. A warning names items as the API server does, such as [name="web"] or [port=80,protocol="TCP"].
func overlap(shown, named string) bool {
	a, b := partOfPath.FindAllString(shown, -1), partOfPath.FindAllString(named, -1)
	for i := range min(len(a), len(b)) {
		name, byName := strings.CutPrefix(strings.ReplaceAll(b[i], `"`, ""), "[name=")
		byOtherKeys := !byName && a[i][0] == '[' && strings.Contains(b[i], "=")
		isMaskedItem := a[i] == "["+maskedWord+"]" && b[i][0] == '['
		if a[i] != b[i] && a[i] != "["+name && !byOtherKeys && !isMaskedItem {
			return false
		}
	}
	return true
}
