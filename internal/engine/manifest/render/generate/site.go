package generate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"text/template/parse"
)

// sites describes the use of values in a template, based on the surrounding text. It does not use
// positions, because they change with each version of a chart.
type sites struct {
	text, left string
	// start and end are the limits of the template in the text.
	start, end int
	// separators are the positions of the line breaks before "---".
	separators []int
	// names and parents remember what the text says, so that a template with many actions is not
	// read again for each. The keys of names are the limits of documents.
	names   map[[2]int]string
	parents map[cursor]parent
}

// cursor is the beginning of a line, and the column of the innermost collection around it. Text
// further to the right belongs to something else.
type cursor struct{ line, column int }

// parent is the nearest key above a line, and the name of the nearest item.
type parent struct{ key, item string }

const separator = "\n---"

func newSites(source Source, root *parse.ListNode) *sites {
	s := &sites{text: source.Text, left: cmp.Or(source.Left, "{{"), start: int(root.Pos)}
	s.end = min(endOf(root), len(s.text))
	s.names = map[[2]int]string{}
	s.parents = map[cursor]parent{}
	for at := s.start; at < s.end; at++ {
		found := strings.Index(s.text[at:s.end], separator)
		if found < 0 {
			break
		}
		at += found
		s.separators = append(s.separators, at)
	}
	return s
}

// endOf returns where the last text in a list of nodes ends.
func endOf(list *parse.ListNode) int {
	if list == nil {
		return 0
	}
	end := int(list.Pos)
	for _, node := range list.Nodes {
		end = max(end, int(node.Position()))
		switch n := node.(type) {
		case *parse.TextNode:
			end = max(end, int(n.Pos)+len(n.Text))
		case *parse.IfNode:
			end = max(end, endOf(n.List), endOf(n.ElseList))
		case *parse.WithNode:
			end = max(end, endOf(n.List), endOf(n.ElseList))
		case *parse.RangeNode:
			end = max(end, endOf(n.List), endOf(n.ElseList))
		}
	}
	return end
}

// of returns the site of a pipeline: the variable that it sets, or its place in the text.
func (s *sites) of(pipe *parse.PipeNode) string {
	if len(pipe.Decl) == 0 {
		return s.at(pipe.Pos)
	}
	names := make([]string, len(pipe.Decl))
	for i, variable := range pipe.Decl {
		names[i] = variable.Ident[0]
	}
	return s.object(int(pipe.Pos)) + "|" + strings.Join(names, ",")
}

// at returns the site of an action that prints: the name of its object, the name of its item, and
// its key.
func (s *sites) at(pos parse.Pos) string {
	start := max(strings.LastIndex(s.text[:min(int(pos), len(s.text))], s.left), s.start)
	line := s.lineOf(start)
	above := s.parentOf(s.cursorAt(line))
	return s.object(start) + "|" + above.item + "|" + cmp.Or(keyOf(s.text[line:start]), above.key)
}

// lineOf returns the beginning of the line with a position.
func (s *sites) lineOf(pos int) int { return max(strings.LastIndex(s.text[:pos], "\n")+1, s.start) }

func (s *sites) cursorAt(line int) cursor {
	column, isItem := columnOf(s.text[line:])
	if isItem {
		column--
	}
	return cursor{line, column}
}

// parentOf reads the lines above a cursor, up to the top of their document.
func (s *sites) parentOf(c cursor) parent {
	if c.line <= s.start || c.column <= 0 {
		return parent{}
	}
	found, known := s.parents[c]
	if !known {
		found = s.readAbove(c)
		s.parents[c] = found
	}
	return found
}

func (s *sites) readAbove(c cursor) parent {
	line := s.lineOf(c.line - 1)
	above := s.text[line : c.line-1]
	if strings.HasPrefix(above, "---") {
		return parent{}
	}
	column, _ := columnOf(above)
	written := ""
	if column <= c.column {
		written = literal(above)
	}
	if written == "" || strings.HasPrefix(written, "#") {
		return s.parentOf(cursor{line, c.column})
	}
	found := s.parentOf(s.cursorAt(line))
	if column < c.column {
		found.key = written
	}
	if item := itemLine.FindStringSubmatch(written); item != nil {
		found.item = item[1]
	}
	return found
}

// object returns the name of the object whose document contains a position, without the parts that
// actions print.
func (s *sites) object(pos int) string {
	pos = min(max(pos, s.start), s.end)
	start := s.start
	end := s.end
	if before, _ := slices.BinarySearch(s.separators, pos-len(separator)+1); before > 0 {
		start = s.separators[before-1] + 1
	}
	if next, _ := slices.BinarySearch(s.separators, pos); next < len(s.separators) {
		end = s.separators[next]
	}
	document := [2]int{start, end}
	name, known := s.names[document]
	if !known {
		name = nameIn(s.text[start:end])
		s.names[document] = name
	}
	return name
}

// nameIn returns the first name in a document.
func nameIn(document string) string {
	for line := range strings.Lines(document) {
		if !strings.Contains(line, "name:") {
			continue
		}
		if named := nameLine.FindStringSubmatch(literal(line)); named != nil {
			return strings.TrimSpace(named[1])
		}
	}
	return ""
}

var (
	// nameLine matches the name of an object. itemLine matches the name of an item, such as an
	// environment variable.
	nameLine = regexp.MustCompile(`(?:^|^- |[{,] ?)name:([^,}]*)`)
	itemLine = regexp.MustCompile(`^(?:- )?name: (.+)$`)
	// action matches an action with standard delimiters. control matches those that print nothing.
	action  = regexp.MustCompile(`\{\{.*?\}\}`)
	control = regexp.MustCompile(`\{\{-?\s*(?:if|else|end|with|range|define|block|/\*|\$\w*\s*:?=).*?\}\}`)
	// fields matches what an action prints, a field or variable, and its last name.
	fields = regexp.MustCompile(`[.$](?:[A-Za-z]\w*\.)*([A-Za-z]\w*)`)
	letter = regexp.MustCompile(`\w`)
	quotes = strings.NewReplacer(`"`, "", `'`, "")
)

// literal returns the text of a line without actions, quotes and indentation.
func literal(line string) string {
	line = action.ReplaceAllString(line, "")
	return strings.Join(strings.Fields(quotes.Replace(line)), " ")
}

// keyOf returns the key to the left of a value. For a computed key, these are the names of its
// fields.
func keyOf(left string) string {
	left = control.ReplaceAllString(left, "")
	key := literal(left)
	if at := strings.LastIndexAny(key, "{,"); at >= 0 {
		key = strings.TrimSpace(key[at+1:])
	}
	if letter.MatchString(key) {
		return key
	}
	for _, field := range fields.FindAllStringSubmatch(left, -1) {
		key = field[1] + " " + key
	}
	return key
}

// columnOf returns the column at which the content of a line begins, and whether it is an item of a
// list.
func columnOf(line string) (column int, isItem bool) {
	content := strings.TrimLeft(line, " ")
	if strings.HasPrefix(content, "- ") {
		return len(line) - len(strings.TrimLeft(content[1:], " ")), true
	}
	return len(line) - len(content), false
}

// word returns the variable or field at a position.
func (s *sites) word(pos parse.Pos) string {
	return fieldAt.FindString(s.text[min(int(pos), len(s.text)):])
}

var fieldAt = regexp.MustCompile(`^[.$\w]+`)

// call returns the call at a position as its author wrote it, shortened.
func (s *sites) call(pos parse.Pos) string {
	const most = 100
	text := s.text[min(int(pos), len(s.text)):]
	depth := 0
	quote := rune(0)
	for at, char := range text {
		endsCommand := char == ')' || (char == '|' && depth == 0)
		endsAction := strings.HasPrefix(text[at:], "}}") || strings.HasPrefix(text[at:], " -}}")
		switch {
		case char == '\n' || at > most:
			return strings.TrimSpace(text[:at]) + "…"
		case quote != 0:
			if char == quote {
				quote = 0
			}
		case char == '"' || char == '`':
			quote = char
		case char == '(':
			depth++
		case char == ')' && depth > 0:
			depth--
		case endsCommand || endsAction:
			return strings.TrimSpace(text[:at])
		}
	}
	return text
}
