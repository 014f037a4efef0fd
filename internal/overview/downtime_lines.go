package overview

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Policies look for the title, so it cannot change.
const (
	downtimeTitle    = "Downtime: "
	possibleDowntime = downtimeTitle + "possibly "
)

// downtimeLine matches the listed workloads, and the count of the others.
var downtimeLine = regexp.MustCompile(`(?m)^` + downtimeTitle + `(.+?)(?: and (\d+) more)?$`)

// downtimeLines returns one line for sure downtime, and one for possible downtime.
func (c Change) downtimeLines() (lines []string) {
	if c.SavedOverview != "" {
		// component-report quotes the provider's overview, because a saved plan lacks facts such as masked replicas.
		return downtimeLine.FindAllString(wrappedLine.ReplaceAllString(c.SavedOverview, ""), -1)
	}

	add := func(title string, keys []string) {
		if len(keys) > 0 {
			lines = append(lines, title+joinWithin(c.shortNames(keys), fullWidth-len(title)))
		}
	}
	down := c.Downtime()
	add(downtimeTitle, down.Sure)
	add(possibleDowntime, down.Possible)
	return lines
}

// downtimeConcerns returns a concern for each line about downtime. It names the first workload, and counts the others.
// It parses the lines, because component-report may only have them as text.
func (c Change) downtimeConcerns() (concerns []Concern) {
	for _, match := range downtimeLine.FindAllStringSubmatch(strings.Join(c.downtimeLines(), "\n"), -1) {
		names := strings.Split(match[1], ", ")
		counted, _ := strconv.Atoi(match[2]) // It is 0 without a number.

		text := "downtime: " + names[0]
		if others := len(names) - 1 + counted; others > 0 {
			text += fmt.Sprintf(" and %d more", others)
		}
		concerns = append(concerns, Concern{RiskDowntime, text})
	}
	return concerns
}
