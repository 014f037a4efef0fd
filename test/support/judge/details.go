package judge

import (
	"encoding/json"
	"slices"
	"strings"
)

// details is the attribute "details". It leaves out the lines about permissions and schemas, which are summaries,
// and the manifests of new objects.
type details struct {
	fields         []field
	labels         []label
	hooks, staying []ID
	// gone are the objects that leave the component, and are said to exist no longer.
	gone []ID
	// permissions are the roles and bindings with a summary, and unknown the objects that only the apply knows.
	permissions, unknown []ID
	// effects are the phrases about whole objects.
	effects []effect
	// unreadable are the lines that have no known form.
	unreadable []string
	// hooksUnlessRun are the hooks of which the plan says that they do not run twice.
	hooksUnlessRun []ID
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
	// hidesText means that the field gets another value, of which the plan does not print all.
	hidesText bool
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

// label is a change of a version label in some objects. A side is empty unless the plan prints a value.
type label struct{ key, before, after string }

func readDetails(lines []string) (d details) {
	for _, object := range outline(lines) {
		d.readObject(object)
	}
	return d
}

// passage is a line, and those below it with two spaces less.
type passage struct {
	title string
	lines []string
}

func outline(lines []string) (all []passage) {
	for _, line := range lines {
		switch last := len(all) - 1; {
		case strings.TrimSpace(line) == "": // An unchanged, empty line of a text does not end its difference.
		case indentOf(line) < 2 || last < 0:
			all = append(all, passage{title: line})
		default:
			all[last].lines = append(all[last].lines, line[2:])
		}
	}
	return all
}

// readObject reads a line without indentation, and those below it.
func (d *details) readObject(p passage) {
	if found := hookLine.FindStringSubmatch(p.title); found != nil {
		hook, _ := ParseID(found[1])
		d.hooks = append(d.hooks, hook)
		if found[2] != "" {
			d.hooksUnlessRun = append(d.hooksUnlessRun, hook)
		}
		return
	}
	if found := labelsLine.FindStringSubmatch(p.title); found != nil {
		for _, change := range labelChange.FindAllStringSubmatch(found[1], -1) {
			d.labels = append(d.labels, label{key: change[1], before: change[2], after: change[3]})
		}
		return
	}
	if omittedSpecs.MatchString(p.title) {
		return
	}
	found := objectLine.FindStringSubmatch(p.title)
	if found == nil {
		d.unreadable = append(d.unreadable, p.title)
		return
	}
	if slices.ContainsFunc(p.lines, manifestLine.MatchString) {
		return
	}
	id, _ := ParseID(found[1])
	if effects := readEffects(id, found[2]); effects != nil && len(p.lines) == 0 {
		d.effects = append(d.effects, effects...)
		return
	}
	for _, part := range outline(append([]string{found[2]}, p.lines...)) {
		d.readPart(id, part)
	}
}

// readPart reads one statement about an object.
func (d *details) readPart(id ID, p passage) {
	switch f, isField := readField(p); {
	case p.title == stayingRemark:
		d.staying = append(d.staying, id)
	case p.title == goneRemark:
		d.gone = append(d.gone, id)
	case p.title == unknownValue:
		d.unknown = append(d.unknown, id)
	case permissionsLine.MatchString(p.title):
		d.permissions = append(d.permissions, id)
	case remarkLine.MatchString(p.title):
	case referenceLine.MatchString(p.title) && !isField:
		d.readReference(id, p.title)
	case isField:
		f.id = id
		if parent, isHidden := strings.CutSuffix(f.path, hiddenKey); isHidden {
			// Nothing is said about the map but that it changes.
			f = hiddenField(parent)
			f.id = id
		}
		d.fields = append(d.fields, f)
	default:
		d.unreadable = append(d.unreadable, id.String()+": "+p.title)
	}
}

func readField(p passage) (f field, ok bool) {
	text := p.title
	if !strings.HasPrefix(text, ".") {
		return f, false
	}
	// A path and a value can contain the separator, too.
	for i := range text {
		if rest, ok := strings.CutPrefix(text[i:], ": "); ok {
			if before, after, ok := readSides(rest); ok {
				hidesText := isMasked(after.value) && hiddenText.MatchString(encoded(after.value))
				return field{path: text[:i], before: before, after: after, hidesText: hidesText}, true
			}
		}
	}
	if found := hiddenChange.FindStringSubmatch(text); found != nil {
		return hiddenField(found[1]), true
	}
	if found := verbOfField.FindStringSubmatch(text); found != nil {
		hidden := side{value: maskedWord}
		f = field{path: found[1], before: hidden, after: hidden}
		if found[2] == removedVerb {
			f.after = side{absent: true}
		}
		return f, true
	}
	f.lines = []diffLine{}
	f.path, ok = strings.CutSuffix(text, ":")
	for _, line := range p.lines {
		ok = ok && f.readLine(line)
	}
	return f, ok && len(p.lines) > 0
}

// hiddenField returns a change of which the plan prints neither side.
func hiddenField(path string) field {
	return field{path: path, before: side{value: maskedWord}, after: side{value: maskedWord}, hidesText: true}
}

func (f *field) readLine(line string) (ok bool) {
	switch line += "  "[min(len(line), 2):]; {
	case omittedDiff.MatchString(line):
		f.abridged = true
	case strings.HasPrefix(line, "~ "):
		f.hidesText = true
	case strings.Contains("+- ", line[:1]) && line[1] == ' ':
		f.lines = append(f.lines, diffLine{sign: line[0], text: line[2:]})
	default:
		return summaryOfField.MatchString(line)
	}
	return true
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
