package wording

import (
	"regexp"
	"strings"
)

var (
	// prose matches a line of the outermost level that begins or ends like a sentence.
	prose = regexp.MustCompile(`^ ([A-Z][a-z]*[ ,:]|\S+ \S+ .*[.:]$)`)
	// row matches a line with columns, or one that an object and a colon begin.
	row = regexp.MustCompile(`   |^ [A-Z]\S*/\S+: `)
)

// Wrappable returns a message whose sentences are not indented. Terraform only wraps such lines, and a terminal breaks
// the others inside words. Rows about objects keep their indentation, and so do commands and blocks, which have more.
func Wrappable(message string) string {
	lines := strings.Split(message, "\n")
	for i, line := range lines {
		if prose.MatchString(line) && !row.MatchString(line) {
			lines[i] = line[1:]
		}
	}
	return strings.Join(lines, "\n")
}
