package judge

import (
	"slices"
	"strings"
	"unicode"
)

// overview is the attribute "what_changes", or the same text in a warning.
type overview struct {
	// sections each have a line, and those that are indented below it.
	sections [][]string
	// deleted and hooks have no groups. countsDeleted means that further objects are deleted.
	deleted, hooks []ID
	countsDeleted  bool
}

// readOverview returns nil if the lines have no overview.
func readOverview(lines []string) *overview {
	start := slices.IndexFunc(lines, startOfOverview.MatchString)
	if start < 0 {
		return nil
	}
	o, indent := &overview{}, indentOf(lines[start])
	for _, line := range joinWrapped(lines[start:]) {
		if indentOf(line) < indent || strings.TrimSpace(line) == "" {
			break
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
		} else if hooksSection.MatchString(section[0]) {
			for _, found := range hooksOfEvent.FindAllStringSubmatch(strings.Join(section, "\n"), -1) {
				o.hooks = append(o.hooks, readNames(found[1])...)
			}
		}
	}
	return o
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

// mentions reports whether a line has the name of an object, or counts objects that it does not name.
func (o *overview) mentions(id ID) bool {
	return slices.ContainsFunc(slices.Concat(o.sections...), func(line string) bool { return hasName(line, id) || countedRest.MatchString(line) })
}

// restarts reports whether the overview can be read as a restart of a workload.
func (o *overview) restarts(id ID) bool {
	for _, section := range o.sections {
		for _, line := range section {
			isAbout := aboutRestart.MatchString(line) || aboutRestart.MatchString(section[0])
			omitsLines := strings.TrimSpace(countedRest.ReplaceAllString(line, "")) == ""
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
