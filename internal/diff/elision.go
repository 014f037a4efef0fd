package diff

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ElisionMarker is a part of each elision: the size and digest that the attribute "objects" has instead of
// a large value.
const ElisionMarker = " KiB, sha256:"

// IsElided reports whether a text stands for a large value.
func IsElided(text string) bool {
	return strings.HasPrefix(text, "(") && strings.Contains(text, ElisionMarker)
}

// Elisions returns the stand-ins for large values that only one side of a change has. One that both sides have
// stands for a value that has not changed.
func (c Change) Elisions() map[string]bool {
	before, after := c.markedSides()
	was := c.elisionsIn(before)
	is := c.elisionsIn(after)

	elisions := map[string]bool{}
	for _, text := range slices.Concat(was, is) {
		if !slices.Contains(was, text) || !slices.Contains(is, text) {
			elisions[text] = true
		}
	}
	return elisions
}

// elisionsIn returns the stand-ins in a side with marks. Those in free text are gaps.
func (c Change) elisionsIn(marked any) (elisions []string) {
	for _, text := range jsonvalue.Texts(marked) {
		if found := c.gaps.in(text); len(found) == 1 {
			text = found[0].line
		}
		if IsElided(text) {
			elisions = append(elisions, text)
		}
	}
	return elisions
}
