package diff

import (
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
	elisions := map[string]bool{}
	for _, sides := range [][2]any{{c.Before, c.After}, {c.After, c.Before}} {
		for _, text := range jsonvalue.Texts(sides[0]) {
			isSame := func(other string) bool { return other == text }
			if IsElided(text) && !jsonvalue.ContainsText(sides[1], isSame) {
				elisions[text] = true
			}
		}
	}
	return elisions
}
