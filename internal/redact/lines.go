package redact

import "strings"

// FindsOnlyGuessedLines reports whether it is enough to hide the lines of a text in which the redactor finds something.
// It is not if a secret is more than a guess, or reaches into another line. A nil redactor finds nothing.
func (r *Redactor) FindsOnlyGuessedLines(text string) bool {
	if r == nil {
		return true
	}
	var lines []string
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimSuffix(strings.TrimSpace(r.Redact(line)), `\`))
	}
	// YAML folds a long value at a space, and base64 is wrapped anywhere.
	isWrapped := r.Finds(strings.Join(lines, " ")) || r.Finds(strings.Join(lines, ""))
	return !isWrapped && r.findsOnlyWholeGuesses(text)
}

// GuessedLines returns the indexes of the lines with a secret in a text of several lines. There are none if it is not
// enough to hide these.
func (r *Redactor) GuessedLines(text string) (indexes []int) {
	if !strings.Contains(text, "\n") || !r.FindsOnlyGuessedLines(text) {
		return nil
	}
	for i, line := range strings.Split(text, "\n") {
		if r.Finds(line) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// findsOnlyWholeGuesses reports whether each match in a text is a guess of one line, and is not cut.
func (r *Redactor) findsOnlyWholeGuesses(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()
	for at := 0; at+shortest <= len(text); at++ {
		for _, f := range r.formsAt(text, at) {
			if _, end := f.in(text, at, at); end == 0 || r.isExempt(f) {
				continue
			}
			hasLines := strings.Contains(strings.TrimSpace(f.of), "\n")
			isCut := !strings.HasPrefix(text[at:], f.text)
			if !r.guessed[f.of] || hasLines || isCut {
				return false
			}
		}
	}
	return true
}
