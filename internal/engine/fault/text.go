package fault

import "strings"

// withPeriod returns a text that ends with a period, so that another sentence can follow.
func withPeriod(text string) string {
	text = strings.TrimRight(text, " \n")
	if strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// ExplainLimit is the number of objects that an error explains in detail.
const ExplainLimit = 10
