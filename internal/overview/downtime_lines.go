package overview

import "regexp"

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

// downtimeConcerns returns a concern for each line about downtime.
func (c Change) downtimeConcerns() []Concern {
	return concernsIn(c.downtimeLines(), downtimeLine, RiskDowntime, "downtime: ")
}
