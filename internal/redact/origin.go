package redact

import (
	"slices"
	"strings"
)

// Origin has all inputs with some text. Nothing tells which of them a template has read.
type Origin []*Input

// Where returns the inputs that pass a test.
func (o Origin) Where(keep func(*Input) bool) Origin {
	return slices.DeleteFunc(slices.Clone(o), func(input *Input) bool { return !keep(input) })
}

// HasNameOf reports whether one of the inputs is the same argument as another input, whose text may differ.
func (o Origin) HasNameOf(other *Input) bool {
	return slices.ContainsFunc(o, func(input *Input) bool { return input.Name == other.Name })
}

// NamesOf names where the parts of a text come from, as in "values.user and values.host or values.server".
func NamesOf(origins []Origin) string {
	var parts []string
	for _, origin := range origins {
		names := make([]string, len(origin))
		for i, input := range origin {
			names[i] = input.Name
		}
		parts = append(parts, listed(names, " or "))
	}
	return listed(parts, " and ")
}

// listed joins some names, each once. From the fourth on, they are "others".
func listed(all []string, conjunction string) string {
	const most = 3
	var names []string
	for _, name := range all {
		if len(names) <= most && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) > most {
		names[most] = "others"
	}

	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + conjunction + names[last]
}
