package redact

import (
	"regexp"
	"slices"
	"strings"
)

// NewCensorWithoutSource returns a [Censor] for component-report, which knows Terraform's marks, but lacks the files of
// the source. So it has only some of the public words. unmarked are the inputs that are not sensitive.
//
// It prints each key that reads like a name, and an unmarked input that is the value of an otherwise hidden line.
func NewCensorWithoutSource(public func() Vocabulary, unmarked []string) *Censor {
	c := NewCensor(func() (Vocabulary, []Input) { return public(), nil })
	c.unmarked = map[string]bool{}
	for _, text := range unmarked {
		c.unmarked[strings.TrimSpace(text)] = true
	}
	return c
}

func (c *Censor) lacksSource() bool { return c.unmarked != nil }

// valueSeparator matches what stands between the name of a setting and its value.
var valueSeparator = regexp.MustCompile(`(=|:? ) *`)

// withUnmarkedValue shows the end of a hidden line if that is a whole unmarked input, as in "(hidden text)=debug". One in
// the middle stays hidden, because it can be a part of a secret.
func (c *Censor) withUnmarkedValue(line Line) Line {
	if !c.lacksSource() || len(line.Gaps) != 1 {
		return line
	}

	rest := line.Text[len(line.Shown[0]):]
	for _, at := range valueSeparator.FindAllStringIndex(rest, -1) {
		value := strings.TrimRight(rest[at[1]:], ",;\r ")
		isUnmarked := func(text string) bool { return text != "" && c.unmarked[text] }
		if slices.ContainsFunc([]string{value, strings.Trim(value, `"'`)}, isUnmarked) {
			return Line{Text: line.Text, Shown: []string{line.Shown[0], rest[at[0]:]}, Gaps: []Gap{{}}}
		}
	}
	return line
}
