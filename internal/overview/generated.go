package overview

import (
	"regexp"
	"slices"
	"strings"
)

// unknownTitle begins the line about the objects that an overview cannot describe.
const unknownTitle = "Known after apply"

// Generated is what the provider's overview says about the objects with new generated values, such as passwords. A
// saved plan lacks their content, so component-report has no other source.
type Generated struct {
	// Restarts say what happens to their pods, by key.
	Restarts map[string]Entry
	// images are the changes of their images, such as "nginx 1.28 -> 1.29".
	images []string
	// described means that the overview has known all other fields of these objects.
	described bool
}

var (
	// imageLine matches "Images: Deployment api, web: a 1 -> 2; each restarts 2 pods". Its groups are the objects, the
	// change of the image, and what happens to the pods.
	imageLine = regexp.MustCompile(`^Images: +(.*?)(?: and \d+ more)?: ([^;]*)(?:; (?:each )?([^;]*))?`)
	// restartLine matches "Restarts: Deployment web, possibly 2 pods". Its groups are the object, the word "possibly",
	// and the pods.
	restartLine = regexp.MustCompile(`^Restarts: +(\S+ \S+), (possibly )?((?:its|\d+) pods?)`)
)

// ReadGenerated finds the images and restarts of the change's unknown objects in the lines of its overview.
func (c Change) ReadGenerated(lines []string) Generated {
	g := Generated{Restarts: map[string]Entry{}, described: len(lines) > 0}
	var title string
	for _, line := range lines {
		// An indented line gets the title above it, so that it looks like a part with a single line.
		if strings.HasPrefix(line, " ") {
			line = title + line
		} else {
			title = line
		}

		image := imageLine.FindStringSubmatch(line)
		restart := restartLine.FindStringSubmatch(line)
		switch {
		case strings.HasPrefix(line, unknownTitle):
			// The overview itself lists objects as "Known after apply", so it has not described them all.
			g.described = false
		case image != nil:
			for _, key := range c.unknownAmong(image[1]) {
				g.images = append(g.images, image[2])
				// The text about pods is spelled like the end of an entry of "changes".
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

// unknownAmong returns the keys of the objects in a list such as "Deployment api, web" whose content is unknown.
func (c Change) unknownAmong(list string) []string {
	var kind string
	names := strings.Split(list, ", ")
	for i, name := range names {
		// A name without a kind has that of the name before it.
		if own, _, hasKind := strings.Cut(name, " "); hasKind {
			kind = own
		} else {
			names[i] = kind + " " + name
		}
	}

	return slices.DeleteFunc(c.Keys(), func(key string) bool {
		return !c.Unknown[key] || !slices.Contains(names, c.shortName(key))
	})
}
