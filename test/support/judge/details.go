package judge

import (
	"encoding/json"
	"strings"
)

// details is the attribute "details". It leaves out the lines about permissions and schemas, which are summaries,
// and the manifests of new objects.
type details struct {
	fields         []field
	labels         []label
	hooks, staying []ID
}

// field is a change of one field. It has either two sides or lines.
type field struct {
	// id can end in a star, for a name with a hash.
	id            ID
	path          string
	before, after side
	lines         []diffLine
	// abridged means that there are more changed lines.
	abridged bool
}

// side is a value as decoded JSON. A mask is a string.
type side struct {
	value  any
	absent bool
}

// diffLine is a line of a text, an item of a list, or a line of a map's YAML. sign is '+', '-' or a space.
type diffLine struct {
	sign byte
	text string
}

// label is a change of a version label in some objects.
type label struct{ key, before, after string }

func readDetails(lines []string) (d details) {
	var id ID
	inDiff := false
	for _, line := range lines {
		switch indent := indentOf(line); {
		case strings.TrimSpace(line) == "": // An unchanged, empty line of a text does not end its difference.
		case indent == 0:
			id, inDiff = d.readTopLine(line), false
		case indent == 2:
			inDiff = d.readField(id, line[2:])
		case inDiff:
			d.fields[len(d.fields)-1].readLine(line[min(4, indent):])
		}
	}
	return d
}

// readTopLine returns the object that the next lines are about.
func (d *details) readTopLine(line string) (id ID) {
	if found := hookLine.FindStringSubmatch(line); found != nil {
		if hook, ok := ParseID(found[1]); ok {
			d.hooks = append(d.hooks, hook)
		}
	} else if found := labelsLine.FindStringSubmatch(line); found != nil {
		for _, change := range labelChange.FindAllStringSubmatch(found[1], -1) {
			d.labels = append(d.labels, label{key: change[1], before: change[2], after: change[3]})
		}
	} else if found := objectLine.FindStringSubmatch(line); found != nil {
		id, _ = ParseID(found[1])
		if found[2] == stayingRemark {
			d.staying = append(d.staying, id)
		}
		d.readField(id, found[2])
	}
	return id
}

// readField reports whether the lines of a difference follow.
func (d *details) readField(id ID, text string) (linesFollow bool) {
	if !strings.HasPrefix(text, ".") {
		return false
	}
	// A path and a value can contain the separator, too.
	for i := range text {
		if rest, ok := strings.CutPrefix(text[i:], ": "); ok {
			if before, after, ok := readSides(rest); ok {
				d.fields = append(d.fields, field{id: id, path: text[:i], before: before, after: after})
				return false
			}
		}
	}
	if found := verbOfField.FindStringSubmatch(text); found != nil {
		hidden := side{value: "(sensitive)"}
		f := field{id: id, path: found[1], before: hidden, after: hidden}
		if found[2] == removedVerb {
			f.after = side{absent: true}
		}
		d.fields = append(d.fields, f)
		return false
	}
	path, linesFollow := strings.CutSuffix(text, ":")
	if linesFollow {
		d.fields = append(d.fields, field{id: id, path: path, lines: []diffLine{}})
	}
	return linesFollow
}

func (f *field) readLine(line string) {
	switch line += "  "[min(len(line), 2):]; {
	case omittedDiff.MatchString(line):
		f.abridged = true
	case strings.Contains("+- ", line[:1]) && line[1] == ' ':
		f.lines = append(f.lines, diffLine{sign: line[0], text: line[2:]})
	}
}

// readSides reads a text such as `"a" -> (removed)`.
func readSides(text string) (before, after side, ok bool) {
	before, rest, ok := readSide(text)
	rest, hasArrow := strings.CutPrefix(rest, " -> ")
	if !ok || !hasArrow {
		return before, after, false
	}
	after, rest, ok = readSide(rest)
	return before, after, ok && rest == ""
}

func readSide(text string) (s side, rest string, ok bool) {
	if found := placeholder.FindString(text); found != "" {
		return side{value: found, absent: found == absentBefore || found == absentAfter}, text[len(found):], true
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if decoder.Decode(&s.value) != nil {
		return side{}, "", false
	}
	return s, text[decoder.InputOffset():], true
}
