package wording

import (
	"regexp"
	"strings"
)

var (
	// prose matches a line that is indented by one space, and begins or ends like a sentence.
	prose = regexp.MustCompile(`^ ([A-Z][a-z]*[ ,:]|\S+ \S+ .*[.:]$)`)
	// row matches a line with columns, or one that begins with an object, as in "Deployment.apps/shop/web: denied".
	row = regexp.MustCompile(`   |^ [A-Z]\S*/\S+: `)
)

// Wrappable removes the leading space from the sentences of a message. Terraform only wraps lines without
// indentation, and a terminal breaks the others inside words. Rows about objects keep their space. So do commands and
// blocks, which are indented further.
func Wrappable(message string) string {
	lines := strings.Split(message, "\n")
	for i, line := range lines {
		if prose.MatchString(line) && !row.MatchString(line) {
			lines[i] = line[1:]
		}
	}
	return strings.Join(lines, "\n")
}
