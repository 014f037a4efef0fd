package template

import (
	"errors"
	"reflect"
	"slices"
	"text/template"
)

// mapFunctions wraps the functions of sprig that change a map. The wrappers refuse to put that map into itself,
// because printing it would never end. They also note the change, so that the next file gets a fresh copy of the
// values.
func mapFunctions(sprig template.FuncMap, s *templateSet) template.FuncMap {
	set := sprig["set"].(func(map[string]any, string, any) map[string]any)
	unset := sprig["unset"].(func(map[string]any, string) map[string]any)
	functions := template.FuncMap{
		"set": func(to map[string]any, key string, value any) (map[string]any, error) {
			s.run.changedMap = true
			if containsMap(value, to) {
				return nil, errCycle
			}
			return set(to, key, value), nil
		},
		"unset": func(from map[string]any, key string) map[string]any {
			s.run.changedMap = true
			return unset(from, key)
		},
	}

	// Reflection lets one wrapper call all four, although only those with "must" also return an error.
	for _, name := range []string{"merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite"} {
		merge := reflect.ValueOf(sprig[name])
		functions[name] = func(to map[string]any, from ...map[string]any) (any, error) {
			s.run.changedMap = true
			arguments := []reflect.Value{reflect.ValueOf(to)}
			for _, source := range from {
				// Merging a map with itself, as in merge $a $a, nests nothing.
				isSameMap := reflect.ValueOf(source).Pointer() == reflect.ValueOf(to).Pointer()
				if !isSameMap && containsMap(source, to) {
					return nil, errCycle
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

var errCycle = errors.New("the map would contain itself")

// containsMap reports whether a value is the given map, or contains it at any depth.
func containsMap(value any, wanted map[string]any) bool {
	h := mapSearch{wanted: reflect.ValueOf(wanted).Pointer(), seen: map[[2]uintptr]bool{}}
	return wanted != nil && h.findsIn(value)
}

// mapSearch looks for one map by its address.
type mapSearch struct {
	wanted uintptr
	// seen contains the address and length of each visited map or list. Lists of different lengths can share an
	// address.
	seen map[[2]uintptr]bool
}

// findsIn reports whether a value is the wanted map, or contains it.
func (h mapSearch) findsIn(value any) bool {
	v := reflect.ValueOf(value)
	isWanted := v.Kind() == reflect.Map && v.Pointer() == h.wanted
	isCollection := v.Kind() == reflect.Map || v.Kind() == reflect.Slice
	if !isCollection || v.Len() == 0 {
		// There is nothing inside to search. But an empty map can itself be the wanted one.
		return isWanted
	}

	key := [2]uintptr{v.Pointer(), uintptr(v.Len())}
	if h.seen[key] {
		// Values can share their parts. This one has been searched already, or is being searched.
		return false
	}
	if isWanted {
		return true
	}
	h.seen[key] = true

	switch items := value.(type) {
	case map[string]any:
		for _, item := range items {
			if h.findsIn(item) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(items, h.findsIn)
	case []map[string]any:
		return slices.ContainsFunc(items, func(item map[string]any) bool { return h.findsIn(item) })
	}
	return false
}

// tooLargeToPrint reports whether a value is too large to be printed. Shared parts count each time that they
// would be printed.
func tooLargeToPrint(value any) bool {
	budget := maxPrintedValues
	return !fitsBudget(value, &budget)
}

// fitsBudget subtracts 1 from the budget for a value, and for each value inside it. It returns false as soon as the
// budget is exceeded.
func fitsBudget(value any, budget *int) bool {
	*budget--
	if *budget < 0 {
		return false
	}

	switch v := value.(type) {
	case map[string]any:
		for _, item := range v {
			if !fitsBudget(item, budget) {
				return false
			}
		}
	case []any:
		for _, item := range v {
			if !fitsBudget(item, budget) {
				return false
			}
		}
	}
	return true
}
