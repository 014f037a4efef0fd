package diff

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// HidesLines reports whether a change hides a text of several lines as a whole.
func (c Change) HidesLines() bool {
	for _, leaf := range jsonvalue.Leaves([]any{c.Before, c.After}) {
		if s, covered := leaf.(secret); covered && hasLines(fmt.Sprint(s.value)) {
			return true
		}
	}
	return false
}

func hasLines(text string) bool { return strings.Contains(strings.TrimSpace(text), "\n") }

// withHarmlessLines shows the lines without a secret in a text that is hidden only because of a guessed secret. That
// is one that the user has not declared, such as a value under the key "password". before and after are the compared
// values. Their secrets are covered: [Privacy.Cover] has wrapped them, so that they print as placeholders.
func (c Change) withHarmlessLines(before, after any) Change {
	// If several secret items of a list differ, they may have shifted, and nothing says which belong together.
	pointers := differingSecrets(before, after)
	if len(pointers) != 1 {
		return c
	}
	at := pointers[0]

	// Mask passwords before lines are hidden: a hidden line can have the key of a password in the next line.
	plain := Change{Before: Reveal(before), After: Reveal(after)}.withoutPasswords()
	was, wasText := c.gaps.guessedTextAt(before, plain.Before, at)
	is, isText := c.gaps.guessedTextAt(after, plain.After, at)
	if !wasText || !isText {
		return c // One side must stay hidden as a whole, and the lines of the other side could reveal it.
	}
	if was.mayReplaceSecretOf(is) || is.mayReplaceSecretOf(was) {
		// For example, "pw=KNOWN" becomes "pw=other". The new line has no known secret, but would show the new one.
		return c
	}

	// With numbers in the placeholders, a secret line that has changed still differs.
	numbers := numbersOf(was.secretLines(), is.secretLines())
	c.Before = withText(c.Before, at, was.print(numbers))
	c.After = withText(c.After, at, is.print(numbers))
	return c
}

// differingSecrets returns the JSON pointers to the values that differ, and are hidden on at least one side.
func differingSecrets(before, after any) (pointers []string) {
	for _, sides := range [][2]any{{before, after}, {after, before}} {
		for at, leaf := range jsonvalue.Leaves(sides[0]) {
			if !IsHidden(leaf) {
				continue
			}
			if other, _ := jsonvalue.ValueAt(sides[1], at.Pointer()); leaf != other {
				pointers = append(pointers, at.Pointer())
			}
		}
	}
	slices.Sort(pointers)
	return slices.Compact(pointers)
}

// withText returns a copy of a value with a text at a pointer. An absent value stays absent.
func withText(value any, pointer, text string) any {
	return jsonvalue.MapAt(value, func(at jsonvalue.Path, leaf any) any {
		if leaf != nil && at.Pointer() == pointer {
			return text
		}
		return leaf
	})
}

// guessedText is one side of a changed text with guessed secrets.
type guessedText []guessedLine

// guessedLine is one line in three forms. text is the original, with its secrets.
type guessedLine struct {
	text string
	// withoutGuesses has a placeholder for each guessed secret. It is never printed: a gap in the place of an
	// ordinary word would give that word away.
	withoutGuesses string
	// withoutPasswords is what is printed if the line has no guessed secret.
	withoutPasswords string
}

func (l guessedLine) isSecret() bool { return l.text != l.withoutGuesses }

// partsAroundSecrets returns the parts of a line before, between and after its secrets.
func (l guessedLine) partsAroundSecrets() []string {
	return strings.Split(strings.TrimSpace(l.withoutGuesses), redact.Redacted)
}

// guessedTextAt returns the lines of the text at a pointer in a covered value. withoutPasswords is the same value,
// uncovered and with masked passwords. ok is false if the text has to stay hidden.
func (g *gaps) guessedTextAt(covered, withoutPasswords any, pointer string) (all guessedText, ok bool) {
	if covered == nil {
		return nil, true // The field is added or removed, so this side has no lines.
	}

	leaf, _ := jsonvalue.ValueAt(covered, pointer)
	text, _ := Reveal(leaf).(string)
	withoutGuesses := text
	free, _ := leaf.(freeText)
	if s, isCovered := leaf.(secret); isCovered {
		withoutGuesses = s.withoutGuesses
		free = s.free
	}
	printable, _ := jsonvalue.ValueAt(withoutPasswords, pointer)

	lines := strings.Split(text, "\n")
	masked := strings.Split(withoutGuesses, "\n")
	shown := strings.Split(fmt.Sprint(printable), "\n")
	// withoutGuesses is empty for a declared secret, and a text of one line has nothing else to show. If the numbers of
	// lines differ, a secret spans several.
	if !hasLines(withoutGuesses) || len(masked) != len(lines) || len(shown) != len(lines) {
		return nil, false
	}

	// A line with both a password and a gap is hidden as a whole, because neither form is safe.
	for i, marked := range g.markLines(free) {
		if marked != lines[i] && shown[i] != lines[i] {
			shown[i] = g.mark(freeText{value: lines[i], isOpaque: true})
		} else if marked != lines[i] {
			shown[i] = marked
		}
	}

	for i := range lines {
		if strings.TrimSpace(masked[i]) == redact.Redacted {
			// A secret that fills its line can be one line of a block, such as a private key.
			return nil, false
		}
		all = append(all, guessedLine{lines[i], masked[i], shown[i]})
	}
	return all, true
}

// mayReplaceSecretOf reports whether a line that only this side has can hold an unknown value for a secret of the other
// side. That is so if the line looks like that of the secret, or if the secret has no counterpart here.
func (t guessedText) mayReplaceSecretOf(other guessedText) bool {
	// A setting recognises a secret line on both sides: by the text before its first secret, such as "password=",
	// and by the number of its secrets.
	type setting struct {
		key     string
		secrets int
	}
	counterparts := map[setting]int{} // how many secret lines of this side have each setting
	otherLines := map[string]bool{}
	for _, line := range other {
		otherLines[line.text] = true
	}

	var newLines []string // the lines that would be printed, and that the other side lacks
	for _, line := range t {
		if parts := line.partsAroundSecrets(); line.isSecret() {
			counterparts[setting{parts[0], len(parts) - 1}]++
		} else if !otherLines[line.text] {
			newLines = append(newLines, strings.TrimSpace(line.text))
		}
	}

	return len(newLines) > 0 && slices.ContainsFunc(other, func(line guessedLine) bool {
		if !line.isSecret() {
			return false
		}

		parts := line.partsAroundSecrets()
		its := setting{parts[0], len(parts) - 1}
		end := parts[len(parts)-1]
		counterparts[its]-- // Each line of this side is the counterpart of at most one.
		looksAlike := func(text string) bool { return strings.HasPrefix(text, its.key) && strings.HasSuffix(text, end) }
		return counterparts[its] < 0 || slices.ContainsFunc(newLines, looksAlike)
	})
}

func (t guessedText) secretLines() (lines []string) {
	for _, line := range t {
		if line.isSecret() {
			lines = append(lines, line.text)
		}
	}
	return lines
}

// print returns the text with a placeholder for each line that has a secret.
func (t guessedText) print(numbers map[string]int) string {
	lines := make([]string, len(t))
	for i, line := range t {
		switch {
		case !line.isSecret():
			lines[i] = line.withoutPasswords
		case numbers[line.text] > 0:
			lines[i] = fmt.Sprintf("(sensitive line #%d)", numbers[line.text])
		default:
			lines[i] = "(sensitive line)"
		}
	}
	return strings.Join(lines, "\n")
}
