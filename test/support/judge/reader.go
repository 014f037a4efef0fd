package judge

import (
	"fmt"
	"slices"
	"strings"
)

// Unfounded compares the plans of a user who may only read and of one who may write. It returns each planned value
// that differs, and each statement that only the reader's warnings make. The reader may know less, and say so.
func Unfounded(reader, writer string) (findings []string) {
	// Only a dry run tells whether an adoption overwrites a value. So the reader leaves that open, and names the objects.
	leavesOverwritesOpen := unknownOverwrites.MatchString(reader) && len(readWarnings(reader).titled(titleOverwrites)) > 0
	if leavesOverwritesOpen {
		reader = overwritesLines.ReplaceAllString(reader, "")
		writer = overwritesLines.ReplaceAllString(writer, "")
	}

	ofReader, ofWriter := plannedLines(reader), plannedLines(writer)
	for _, line := range surplus(ofReader, ofWriter) {
		findings = append(findings, "only the reader plans: "+line)
	}
	for _, line := range surplus(ofWriter, ofReader) {
		findings = append(findings, "only the writer plans: "+line)
	}
	known := readWarnings(writer)
	for _, w := range readWarnings(reader) {
		if titleUnchecked.MatchString(w.title) || leavesOverwritesOpen && titleOverwrites.MatchString(w.title) {
			continue
		}
		var confirmed []string
		for _, other := range known {
			if other.topic() == w.topic() {
				confirmed = append(confirmed, other.certainties()...)
			}
		}
		for _, statement := range surplus(w.certainties(), confirmed) {
			findings = append(findings, fmt.Sprintf("only the reader warns %q: %s", w.title, statement))
		}
	}
	return findings
}

// plannedLines returns the lines of the resources in a plan.
func plannedLines(plan string) []string {
	parts := startOfPlan.Split(plan, 2)
	if len(parts) == 1 {
		return nil
	}
	resources, _, _ := strings.Cut(parts[1], endOfResources)
	return strings.Split(resources, "\n")
}

// surplus returns the lines that are more frequent in one text than in another.
func surplus(lines, others []string) []string {
	left := map[string]int{}
	for _, line := range others {
		left[line]++
	}
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		left[line]--
		return left[line] >= 0
	})
}

// topic returns the title without the words that depend on the number of objects.
func (w warning) topic() string { return countedWords.ReplaceAllString(w.title, "") }

// certainties returns the sentences and list items that a warning presents as certain.
func (w warning) certainties() (all []string) {
	for _, line := range w.statements() {
		for sentence := range strings.SplitSeq(line, ". ") {
			if sentence = strings.TrimSuffix(strings.TrimSpace(sentence), "."); sentence != "" && !possibleRestart.MatchString(sentence) {
				all = append(all, sentence)
			}
		}
	}
	return all
}
