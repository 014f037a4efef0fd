package jsonvalue

import (
	"slices"
	"strings"
)

// Path contains the keys and indexes that lead to a value. It is only valid until the next leaf.
type Path []string

// Pointer returns the path as a JSON pointer (RFC 6901).
func (p Path) Pointer() string {
	size := len(p) // a slash for each token
	for _, token := range p {
		size += len(token)
	}

	var pointer strings.Builder
	pointer.Grow(size)
	for _, token := range p {
		pointer.WriteByte('/')
		pointer.WriteString(Escape(token))
	}
	return pointer.String()
}

var escapes = strings.NewReplacer("~", "~0", "/", "~1")

// Escape returns a key as a token of a JSON pointer.
func Escape(key string) string { return escapes.Replace(key) }

// Union returns the sorted pointers of all lists, without duplicates.
func Union(lists ...[]string) []string {
	all := slices.Concat(lists...)
	slices.Sort(all)
	return slices.Compact(all)
}
