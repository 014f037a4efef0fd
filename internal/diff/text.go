package diff

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
)

// JSON returns a value on one line. A covered value is a placeholder, without quotes if it stands alone.
func JSON(value any) string {
	if s, ok := value.(secret); ok {
		return s.String()
	}
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return fmt.Sprint(value)
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// Line is a line of a diff. Sign is "+", "-", or a space for context.
type Line struct {
	Sign, Text string
}

// contextLines is the number of unchanged lines around a change.
const contextLines = 2

// Lines returns the lines in which two texts differ, and those around them. It cuts long lines as
// [Excerpts] does.
func Lines(before, after []string) []Line {
	var lines []Line
	enter := func(sign string, texts ...string) {
		for _, text := range texts {
			lines = append(lines, Line{sign, text})
		}
	}
	for i, group := range difflib.NewMatcher(before, after).GetGroupedOpCodes(contextLines) {
		if i > 0 {
			enter(" ", "…")
		}
		for _, code := range group {
			was, is := before[code.I1:code.I2], after[code.J1:code.J2]
			switch {
			case code.Tag == 'e':
				for _, text := range was {
					enter(" ", asContext(text))
				}
			case len(was) == len(is) && slices.ContainsFunc(was, func(text string) bool { return len(text) > longLine }):
				for j := range was {
					lines = append(lines, Excerpts(was[j], is[j])...)
				}
			default:
				enter("-", was...)
				enter("+", is...)
			}
		}
	}
	return lines
}
