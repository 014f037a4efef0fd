package jsonvalue

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// anyToken is the token of a pointer pattern that matches every key of a map and every item of a
// list.
const anyToken = "*"

// CheckPointer reports what is wrong with a JSON pointer (RFC 6901) to a part of an object.
func CheckPointer(pointer string) error {
	if !strings.HasPrefix(pointer, "/") || pointer == "/" {
		return fmt.Errorf("%q is not a JSON pointer: it must begin with a slash, such as /spec/replicas", pointer)
	}

	// A tilde may only begin one of the two escapes.
	rest := strings.NewReplacer("~0", "", "~1", "").Replace(pointer)
	if strings.Contains(rest, "~") {
		return fmt.Errorf("%q is not a JSON pointer: within a key, write ~0 for ~ and ~1 for /", pointer)
	}
	return nil
}

// A Replacer is slow to build and safe to share.
var pointerUnescapes = strings.NewReplacer("~1", "/", "~0", "~")

// Unescape returns the key that a token of a JSON pointer stands for.
func Unescape(token string) string {
	return pointerUnescapes.Replace(token)
}

// ValueAt returns the value at a JSON pointer, and whether it exists.
func ValueAt(content any, pointer string) (any, bool) {
	for _, token := range strings.Split(pointer, "/")[1:] {
		switch v := content.(type) {
		case map[string]any:
			item, ok := v[Unescape(token)]
			if !ok {
				return nil, false
			}
			content = item
		case []any:
			i, err := strconv.Atoi(token)
			if err != nil || i < 0 || i >= len(v) {
				return nil, false
			}
			content = v[i]
		default:
			return nil, false
		}
	}
	return content, true
}

// SetValueAt replaces the value at a JSON pointer. It does nothing if there is no such value.
func SetValueAt(content any, pointer string, value any) {
	last := strings.LastIndex(pointer, "/")
	parent, ok := ValueAt(content, pointer[:last])
	if !ok {
		return
	}

	token := pointer[last+1:]
	switch v := parent.(type) {
	case map[string]any:
		if _, ok := v[Unescape(token)]; ok {
			v[Unescape(token)] = value
		}
	case []any:
		if i, err := strconv.Atoi(token); err == nil && i >= 0 && i < len(v) {
			v[i] = value
		}
	}
}

// PutValueAt sets the value at a JSON pointer. Unlike [SetValueAt] it also adds a new key to a map.
func PutValueAt(content any, pointer string, value any) {
	last := strings.LastIndex(pointer, "/")
	parent, _ := ValueAt(content, pointer[:last])
	if fields, ok := parent.(map[string]any); ok {
		fields[Unescape(pointer[last+1:])] = value
		return
	}
	SetValueAt(content, pointer, value)
}

// Expand returns the pointers to all existing values that match a pattern, in order. A pattern is a
// JSON pointer in which "*" matches every key or index.
func Expand(value any, pattern string) []string {
	var found []string
	var visit func(value any, at string, tokens []string)
	visit = func(value any, at string, tokens []string) {
		if len(tokens) == 0 {
			found = append(found, at)
			return
		}
		children(value, func(token string, child any) {
			if tokens[0] == anyToken || tokens[0] == token {
				visit(child, at+"/"+token, tokens[1:])
			}
		})
	}

	visit(value, "", strings.Split(pattern, "/")[1:])
	slices.Sort(found)
	return found
}

// Covers reports whether a pattern matches a JSON pointer, or a value that contains it; see [Expand].
func Covers(pattern, pointer string) bool {
	wanted := strings.Split(pattern, "/")
	tokens := strings.Split(pointer, "/")
	matches := func(want, token string) bool { return want == anyToken || want == token }
	return len(wanted) <= len(tokens) && slices.EqualFunc(wanted, tokens[:len(wanted)], matches)
}

// children calls visit for each direct child of a value, with the token that leads to it.
func children(value any, visit func(token string, child any)) {
	switch v := value.(type) {
	case map[string]any:
		for key, child := range v {
			visit(Escape(key), child)
		}
	case []any:
		for i, child := range v {
			visit(strconv.Itoa(i), child)
		}
	}
}

// ExpandAll returns what [Expand] finds for several patterns, in order and without duplicates.
func ExpandAll(content map[string]any, patterns []string) []string {
	var pointers []string
	for _, pattern := range patterns {
		pointers = append(pointers, Expand(content, pattern)...)
	}
	return Union(pointers)
}

// Without returns a copy of a value without everything that matches one of the patterns; see
// [Expand].
func Without(value any, patterns []string) any {
	gone := map[string]bool{}
	for _, pattern := range patterns {
		for _, pointer := range Expand(value, pattern) {
			gone[pointer] = true
		}
	}
	return without(value, "", gone)
}

// without returns a deep copy of a value, without the parts whose pointers are in gone. at is the value's own pointer.
func without(value any, at string, gone map[string]bool) any {
	switch v := value.(type) {
	case map[string]any:
		kept := make(map[string]any, len(v))
		for key, item := range v {
			if pointer := at + "/" + Escape(key); !gone[pointer] {
				kept[key] = without(item, pointer, gone)
			}
		}
		return kept
	case []any:
		kept := make([]any, 0, len(v))
		for i, item := range v {
			if pointer := at + "/" + strconv.Itoa(i); !gone[pointer] {
				kept = append(kept, without(item, pointer, gone))
			}
		}
		return kept
	default:
		return value
	}
}
