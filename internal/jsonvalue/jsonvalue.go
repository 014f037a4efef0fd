// Package jsonvalue visits, maps and compares decoded JSON. A leaf is every value that is neither a
// map[string]any nor a []any, including nil. Maps are visited in no particular order.
//
// A CustomResourceDefinition can have a hundred thousand leaves. So no function sorts keys, and a
// JSON pointer is only built on request.
package jsonvalue

import (
	"iter"
	"strconv"
)

// Leaves returns the leaves of a value with their paths.
func Leaves(value any) iter.Seq2[Path, any] {
	return func(yield func(Path, any) bool) { new(walker).leaves(value, yield) }
}

// Texts returns the leaves that are strings.
func Texts(value any) iter.Seq2[Path, string] {
	return func(yield func(Path, string) bool) {
		new(walker).leaves(value, func(at Path, leaf any) bool {
			text, ok := leaf.(string)
			return !ok || yield(at, text)
		})
	}
}

// ContainsText reports whether a leaf is a string that matches.
func ContainsText(value any, matches func(string) bool) bool {
	for _, text := range Texts(value) {
		if matches(text) {
			return true
		}
	}
	return false
}

// Map returns a copy of a value in which a function has replaced each leaf.
func Map(value any, replace func(leaf any) any) any {
	switch v := value.(type) {
	case map[string]any:
		copied := make(map[string]any, len(v))
		for key, item := range v {
			copied[key] = Map(item, replace)
		}
		return copied
	case []any:
		copied := make([]any, len(v))
		for i, item := range v {
			copied[i] = Map(item, replace)
		}
		return copied
	}
	return replace(value)
}

// MapAt is like [Map], for a function that needs the path. Keeping the path costs time.
func MapAt(value any, replace func(at Path, leaf any) any) any {
	return new(walker).mapped(value, replace)
}

// walker keeps the current path in one buffer.
type walker struct{ at Path }

func (w *walker) enter(token string) { w.at = append(w.at, token) }
func (w *walker) leave()             { w.at = w.at[:len(w.at)-1] }

// leaves yields each leaf of a value. It returns false as soon as yield does, which ends the walk.
func (w *walker) leaves(value any, yield func(Path, any) bool) bool {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			w.enter(key)
			if !w.leaves(item, yield) {
				return false
			}
			w.leave()
		}
		return true
	case []any:
		for i, item := range v {
			w.enter(strconv.Itoa(i))
			if !w.leaves(item, yield) {
				return false
			}
			w.leave()
		}
		return true
	}
	return yield(w.at, value)
}

// mapped implements [MapAt] for the value at the walker's path.
func (w *walker) mapped(value any, replace func(Path, any) any) any {
	switch v := value.(type) {
	case map[string]any:
		copied := make(map[string]any, len(v))
		for key, item := range v {
			w.enter(key)
			copied[key] = w.mapped(item, replace)
			w.leave()
		}
		return copied
	case []any:
		copied := make([]any, len(v))
		for i, item := range v {
			w.enter(strconv.Itoa(i))
			copied[i] = w.mapped(item, replace)
			w.leave()
		}
		return copied
	}
	return replace(w.at, value)
}
