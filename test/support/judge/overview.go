package judge

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// overview is the attribute "what_changes", or the same text in a warning.
type overview struct {
	// sections each have a line, and those that are indented below it.
	sections [][]string
	// downtime has the lines about downtime. They are no sections, so that their names and counts excuse no omission.
	downtime []string
	// deleted and hooks have no groups. countsDeleted means that further objects are deleted.
	deleted, hooks []ID
	countsDeleted  bool
	// lostData and countsLostData are the same for the objects with data.
	lostData       []ID
	countsLostData bool
	counts         map[outcome]int
	// height counts the printed lines, so a wrapped line counts several times.
	height int
}

// readOverview returns nil if the lines have no overview.
func readOverview(lines []string) *overview {
	start := slices.IndexFunc(lines, startOfOverview.MatchString)
	if start < 0 {
		return nil
	}
	o, indent := &overview{counts: readCounts(lines[start])}, indentOf(lines[start])
	lines = lines[start:]
	if end := slices.IndexFunc(lines, func(line string) bool { return indentOf(line) < indent || strings.TrimSpace(line) == "" }); end >= 0 {
		lines = lines[:end]
	}
	o.height = len(lines)
	for _, line := range joinWrapped(lines) {
		if downtimeLine.MatchString(line[indent:]) {
			o.downtime = append(o.downtime, line[indent:])
			continue
		}
		if indentOf(line) == indent {
			o.sections = append(o.sections, nil)
		}
		last := len(o.sections) - 1
		o.sections[last] = append(o.sections[last], line[indent:])
	}
	for _, section := range o.sections {
		if found := deletedLine.FindStringSubmatch(section[0]); found != nil {
			o.deleted = append(o.deleted, readNames(found[1])...)
			o.countsDeleted = o.countsDeleted || countedRest.MatchString(found[1])
		} else if found := lostDataLine.FindStringSubmatch(section[0]); found != nil {
			o.lostData = append(o.lostData, readNames(found[1])...)
			o.countsLostData = o.countsLostData || countedRest.MatchString(found[1])
		} else if hooksSection.MatchString(section[0]) {
			for _, found := range hooksOfEvent.FindAllStringSubmatch(strings.Join(section, "\n"), -1) {
				o.hooks = append(o.hooks, readNames(found[1])...)
			}
		}
	}
	return o
}

// row is a line of a section, such as "Deployment api, web: TEXT".
type row struct{ names, text string }

// rows returns the lines of the sections with a title.
func (o *overview) rows(title *regexp.Regexp) (all []row) {
	for _, section := range o.sections {
		if !title.MatchString(section[0]) {
			continue
		}
		for _, line := range section {
			if names, text, _ := strings.Cut(strings.TrimSpace(title.ReplaceAllString(line, "")), ": "); names != "" {
				all = append(all, row{names: names, text: text})
			}
		}
	}
	return all
}

func (r row) objects() []ID { return readNames(restartedPods.ReplaceAllString(r.names, "")) }

// includes reports whether the sections with a title have the name of an object, or count objects that they do not name.
func (o *overview) includes(title *regexp.Regexp, id ID) bool {
	return slices.ContainsFunc(o.rows(title), func(r row) bool {
		line := r.names + ": " + r.text
		return hasName(line, id) || countedRest.MatchString(line)
	})
}

// readNames reads a list such as "ConfigMap a, other/b, Secret c and 2 more".
func readNames(list string) (ids []ID) {
	kind := ""
	for item := range strings.SplitSeq(countedRest.ReplaceAllString(list, ""), ", ") {
		if first, name, ok := strings.Cut(item, " "); ok {
			kind, item = first, name
		}
		if long := shortKinds[kind]; long != "" {
			kind = long
		}
		if id, ok := ParseID(kind + "/" + item); ok {
			ids = append(ids, id)
		}
	}
	return ids
}

func (o *overview) deletes(id ID) bool { return slices.ContainsFunc(o.deleted, id.isNamed) }

// purges reports whether the order of the waves says that an object is deleted again.
func (o *overview) purges(id ID) bool {
	for _, r := range o.rows(orderSection) {
		for _, found := range purgedInOrder.FindAllStringSubmatch(r.text, -1) {
			if slices.ContainsFunc(readNames(found[1]), id.isNamed) {
				return true
			}
		}
	}
	return false
}

// mentions reports whether a line has the name of an object, or counts objects that it does not name.
func (o *overview) mentions(id ID) bool {
	return slices.ContainsFunc(slices.Concat(o.sections...), func(line string) bool { return hasName(line, id) || countedRest.MatchString(line) })
}

// restarts reports whether the overview can be read as a restart of a workload.
func (o *overview) restarts(id ID) bool {
	for _, section := range o.sections {
		if keptPodsSection.MatchString(section[0]) {
			continue
		}
		for _, line := range section {
			isAbout := aboutRestart.MatchString(line) || aboutRestart.MatchString(section[0])
			omitsLines := strings.TrimSpace(countedRest.ReplaceAllString(line, "")) == "" && !changedSection.MatchString(section[0])
			if isAbout && (hasName(line, id) || countedRest.MatchString(line)) || omitsLines {
				return true
			}
		}
	}
	return false
}

func hasName(line string, id ID) bool {
	words := strings.FieldsFunc(line, func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' || r == '/' })
	return slices.Contains(words, id.Name) || slices.Contains(words, id.Name+":")
}
