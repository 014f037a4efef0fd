package template

import (
	"errors"
	"reflect"
	"slices"
	"text/template"
)

// mapFunctions returns the functions of sprig that change a map. They never add a map to itself,
// because that would cause endless loops.
func mapFunctions(sprig template.FuncMap, s *set) template.FuncMap {
	set := sprig["set"].(func(map[string]any, string, any) map[string]any)
	unset := sprig["unset"].(func(map[string]any, string) map[string]any)
	functions := template.FuncMap{
		"set": func(to map[string]any, key string, value any) (map[string]any, error) {
			s.run.changed = true
			if holds(value, to) {
				return nil, errCircle
			}
			return set(to, key, value), nil
		},
		"unset": func(from map[string]any, key string) map[string]any {
			s.run.changed = true
			return unset(from, key)
		},
	}
	for _, name := range []string{"merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite"} {
		merge := reflect.ValueOf(sprig[name])
		functions[name] = func(to map[string]any, from ...map[string]any) (any, error) {
			s.run.changed = true
			arguments := []reflect.Value{reflect.ValueOf(to)}
			for _, source := range from {
				isSameMap := reflect.ValueOf(source).Pointer() == reflect.ValueOf(to).Pointer()
				if !isSameMap && holds(source, to) {
					return nil, errCircle
				}
				arguments = append(arguments, reflect.ValueOf(source))
			}
			results := merge.Call(arguments)
			if len(results) == 2 && !results[1].IsNil() {
				return nil, results[1].Interface().(error)
			}
			return results[0].Interface(), nil
		}
	}
	return functions
}

var errCircle = errors.New("the map would contain itself")

// holds reports whether a value is the given map, or contains it at any depth.
func holds(value any, wanted map[string]any) bool {
	h := search{wanted: reflect.ValueOf(wanted).Pointer(), seen: map[[2]uintptr]bool{}}
	return wanted != nil && h.in(value)
}

type search struct {
	wanted uintptr
	seen   map[[2]uintptr]bool // by address and length: parts may be shared
}

func (h search) in(value any) bool {
	v := reflect.ValueOf(value)
	isWanted := v.Kind() == reflect.Map && v.Pointer() == h.wanted
	isCollection := v.Kind() == reflect.Map || v.Kind() == reflect.Slice
	if !isCollection || v.Len() == 0 {
		return isWanted
	}
	key := [2]uintptr{v.Pointer(), uintptr(v.Len())}
	if h.seen[key] {
		return false
	}
	if isWanted {
		return true
	}
	h.seen[key] = true
	switch items := value.(type) {
	case map[string]any:
		for _, item := range items {
			if h.in(item) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(items, h.in)
	case []map[string]any:
		return slices.ContainsFunc(items, func(item map[string]any) bool { return h.in(item) })
	}
	return false
}

// tooBig reports whether a value is too large to be printed. Shared parts count each time that they
// would be printed.
func tooBig(value any) bool {
	left := maxParts
	return !countdown(value, &left)
}

func countdown(value any, left *int) bool {
	*left--
	if *left < 0 {
		return false
	}
	switch v := value.(type) {
	case map[string]any:
		for _, item := range v {
			if !countdown(item, left) {
				return false
			}
		}
	case []any:
		for _, item := range v {
			if !countdown(item, left) {
				return false
			}
		}
	}
	return true
}
