package diff

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"
)

func TestMarksAreFoundAsByTheirPattern(t *testing.T) {
	pattern := regexp.MustCompile(`\$\{gap_\d+\}`)
	parts := []string{"${gap_", "${gap_7}", "${gap_12}", "}", "3", "$", "a", "ü", "\n", `"`}
	dice := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := ""
		for range dice.IntN(7) {
			text += parts[dice.IntN(len(parts))]
		}

		shown, marks := splitAtMarks(text)
		if !slices.Equal(shown, pattern.Split(text, -1)) || !slices.Equal(marks, pattern.FindAllString(text, -1)) {
			t.Fatalf("%q gives %q around %q", text, shown, marks)
		}
	}
}
