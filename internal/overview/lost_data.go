package overview

import "regexp"

const lostDataTitle = "Data deleted"

// lostDataLine matches the listed objects, and the count of the others.
var lostDataLine = regexp.MustCompile(`(?m)^` + lostDataTitle + `: (.+?)(?: and (\d+) more)?$`)

// lostDataLines returns the line about the data that the apply destroys, or none.
func (c Change) lostDataLines() []string {
	if c.SavedOverview != "" {
		// component-report quotes the provider's overview, because a saved plan lacks the PVCs of a StatefulSet.
		return lostDataLine.FindAllString(wrappedLine.ReplaceAllString(c.SavedOverview, ""), -1)
	}
	return titledList(lostDataTitle, c.shortNames(c.LostData))
}
