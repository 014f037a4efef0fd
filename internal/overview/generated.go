package overview

import (
	"regexp"
	"slices"
	"strings"
)

// unknownTitle begins the line about the objects that an overview cannot describe.
const unknownTitle = "Known after apply"

// Generated is what an overview says about the objects with new generated values. A saved plan lacks their content.
type Generated struct {
	// Restarts say what happens to their pods, by key.
	Restarts map[string]Entry
	images   []string
	// described means that the overview has known all other fields of these objects.
	described bool
}

var (
	imageLine   = regexp.MustCompile(`^Images: +(.*?)(?: and \d+ more)?: ([^;]*)(?:; (?:each )?([^;]*))?`)
	restartLine = regexp.MustCompile(`^Restarts: +(\S+ \S+), (possibly )?((?:its|\d+) pods?)`)
)

// ReadGenerated reads the lines of the change's overview.
func (c Change) ReadGenerated(lines []string) Generated {
	g := Generated{Restarts: map[string]Entry{}, described: len(lines) > 0}
	var title string
	for _, line := range lines {
		if strings.HasPrefix(line, " ") {
			line = title + line
		} else {
			title = line
		}
		image := imageLine.FindStringSubmatch(line)
		restart := restartLine.FindStringSubmatch(line)
		switch {
		case strings.HasPrefix(line, unknownTitle):
			g.described = false
		case image != nil:
			for _, key := range c.unknownAmong(image[1]) {
				g.images = append(g.images, image[2])
				if entry := ParseEntry("; " + image[3]); entry.Restart != RestartNone {
					g.Restarts[key] = entry
				}
			}
		case restart != nil:
			entry := Entry{Restart: RestartSure, Pods: restart[3]}
			if restart[2] != "" {
				entry.Restart = RestartPossible
			}
			for _, key := range c.unknownAmong(restart[1]) {
				g.Restarts[key] = entry
			}
		}
	}
	return g
}

// unknownAmong returns the keys of the unknown objects in a list of [Change.names].
func (c Change) unknownAmong(list string) []string {
	var kind string
	names := strings.Split(list, ", ")
	for i, name := range names {
		if own, _, hasKind := strings.Cut(name, " "); hasKind {
			kind = own
		} else {
			names[i] = kind + " " + name
		}
	}
	return slices.DeleteFunc(c.Keys(), func(key string) bool {
		return !c.Unknown[key] || !slices.Contains(names, c.name(key))
	})
}
