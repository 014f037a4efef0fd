package redact

import "strings"

// FindsOnlyGuessedLines reports whether it is enough to hide the lines of a text in which the redactor finds something.
// A plan can then show the other lines of a script. It is not enough if a secret is declared instead of guessed,
// or reaches into another line. A nil redactor finds nothing.
func (r *Redactor) FindsOnlyGuessedLines(text string) bool {
	if r == nil {
		return true
	}

	// Mask each line on its own, and drop its indentation and the backslash that continues it.
	var lines []string
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimSuffix(strings.TrimSpace(r.Redact(line)), `\`))
	}
	// A secret that appears once the lines are joined spans two of them. YAML folds a long value at a space, and
	// base64 is wrapped anywhere.
	isWrapped := r.Finds(strings.Join(lines, " ")) || r.Finds(strings.Join(lines, ""))
	return !isWrapped && r.findsOnlyWholeGuesses(text)
}

// GuessedLines returns the indexes of the lines with a secret in a text of several lines. There are none if it is not
// enough to hide these; see [Redactor.FindsOnlyGuessedLines].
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

// findsOnlyWholeGuesses reports whether each secret in a text is only guessed, has one line, and is there completely.
func (r *Redactor) findsOnlyWholeGuesses(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()

	for at := 0; at+minLength <= len(text); at++ {
		for _, f := range r.formsAt(text, at) {
			if _, end := f.matchAt(text, at, at); end == 0 || r.isExempt(f) {
				continue // The form is not there, or may be printed.
			}

			// The other lines could reveal the secret in three cases. It is declared, and so all that a template derives
			// from it must be hidden, too. Or it has several lines. Or only its beginning has matched, which suffices
			// for a long secret, and its rest may be on the next line.
			hasLines := strings.Contains(strings.TrimSpace(f.secret), "\n")
			isCut := !strings.HasPrefix(text[at:], f.text)
			if !r.guessed[f.secret] || hasLines || isCut {
				return false
			}
		}
	}
	return true
}
