package phrase

import (
	"slices"
	"strings"
)

// Nearest returns the known name that a misspelt one probably means; empty if none is close.
func Nearest(name string, known []string) (nearest string) {
	// A third of the letters may differ.
	distanceToBeat := len(name)/3 + 1
	// The names are sorted, so that the same one wins each tie.
	for _, other := range slices.Sorted(slices.Values(known)) {
		if d := EditDistance(strings.ToLower(name), strings.ToLower(other)); d < distanceToBeat {
			nearest = other
			distanceToBeat = d
		}
	}
	return nearest
}

// EditDistance counts the bytes to insert, remove, replace or swap so that two texts are equal.
func EditDistance(a, b string) int {
	// d[i][j] is the distance between the first i bytes of a and the first j bytes of b.
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			switch {
			case i == 0 || j == 0:
				// One text is empty, so each byte of the other counts.
				d[i][j] = i + j
			case a[i-1] == b[j-1]:
				d[i][j] = d[i-1][j-1]
			default:
				// Remove, insert or replace the last byte, whichever is cheapest.
				d[i][j] = 1 + min(d[i-1][j], d[i][j-1], d[i-1][j-1])
				lastTwoSwapped := i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1]
				if lastTwoSwapped {
					d[i][j] = min(d[i][j], 1+d[i-2][j-2])
				}
			}
		}
	}
	return d[len(a)][len(b)]
}
