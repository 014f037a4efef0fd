package overview

// Policies look for the title, so it cannot change.
const (
	downtimeTitle    = "Downtime: "
	possibleDowntime = downtimeTitle + "possibly "
)

// downtimeLines returns one line for sure downtime, and one for possible downtime.
func (c Change) downtimeLines() (lines []string) {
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
