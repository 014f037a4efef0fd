package template

import (
	"bytes"
	"sort"
	"strings"
)

// Line returns the line of the template, from 1, that created a line of an evaluated file. It
// returns 0 if the line comes from another file.
func (r *Result) Line(name string, line int) int {
	out := r.files[name]
	if out == nil || !out.evaluated || line < 1 {
		return line // The file is the same as in the source, or the line is unknown.
	}

	offset, ok := out.contentStart(line)
	// A mark says where the output from its offset on comes from. So the one before next applies to this line.
	next := sort.Search(len(out.marks), func(i int) bool { return out.marks[i].offset > offset })
	if !ok || next == 0 || int(out.marks[next-1].file) != out.fileNumber {
		return 0
	}

	m := out.marks[next-1]
	if m.isValue {
		// All lines of a printed value, such as that of toYaml, come from the line of its action.
		return int(m.line)
	}
	return int(m.line) + bytes.Count(out.content[m.offset:offset], []byte("\n"))
}

// Text returns a line of the template of an evaluated file, or "" if there is no such line. Errors quote this instead
// of the evaluated line, which may contain a secret.
func (r *Result) Text(name string, line int) string {
	out := r.files[name]
	if out == nil || line < 1 {
		return ""
	}

	lines := strings.SplitN(out.templateText, "\n", line+1)
	if line > len(lines) {
		return ""
	}
	return strings.TrimSpace(lines[line-1])
}

// contentStart returns the offset at which a line's text begins, or false if there is no such line. It skips the
// indentation and the dashes of a list. In "- {{ .item }}", these come from the template, and the text from the
// action.
func (o *output) contentStart(line int) (int, bool) {
	if o.lineOffsets == nil {
		o.lineOffsets = []int{0}
		for at, b := range o.content {
			if b == '\n' {
				o.lineOffsets = append(o.lineOffsets, at+1)
			}
		}
	}
	if line > len(o.lineOffsets) {
		return 0, false
	}

	start := o.lineOffsets[line-1]
	for start < len(o.content) && (o.content[start] == ' ' || o.content[start] == '-') {
		start++
	}
	return start, true
}
