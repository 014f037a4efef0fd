package generate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"text/template/parse"
)

// sites computes the sites in a template. A site is a text that says what a value is used for, such as
// "db||password:" for the key password of the object db. It is read from the YAML around the action, and contains no
// position, because positions change with each version of a chart.
//
// Sites are part of the identities under which records store values. If a site changes, the component can lose
// its password.
type sites struct {
	text, leftDelimiter string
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

const documentSeparator = "\n---"

// newSites prepares the sites of the template with the given root, which may be only a define in the source's text.
func newSites(source Source, root *parse.ListNode) *sites {
	s := &sites{text: source.Text, leftDelimiter: cmp.Or(source.Left, "{{"), start: int(root.Pos)}
	s.end = min(endOf(root), len(s.text))
	s.names = map[[2]int]string{}
	s.parents = map[cursor]parent{}

	for at := s.start; at < s.end; at++ {
		found := strings.Index(s.text[at:s.end], documentSeparator)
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
		return 0 // There is no else.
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

// ofPipeline returns the site of a pipeline. For an assignment, that is the name of the object and the variables.
func (s *sites) ofPipeline(pipe *parse.PipeNode) string {
	if len(pipe.Decl) == 0 {
		return s.ofPosition(pipe.Pos)
	}

	names := make([]string, len(pipe.Decl))
	for i, variable := range pipe.Decl {
		names[i] = variable.Ident[0]
	}
	return s.objectName(int(pipe.Pos)) + "|" + strings.Join(names, ",")
}

// ofPosition returns the site of the action at a position, as "object|item|key". item is the name of the enclosing
// item, such as an environment variable. key stands left of the action, or else is the parent key on a line above.
func (s *sites) ofPosition(pos parse.Pos) string {
	// pos is inside the action, so go back to its delimiter.
	start := max(strings.LastIndex(s.text[:min(int(pos), len(s.text))], s.leftDelimiter), s.start)
	line := s.lineStart(start)
	above := s.parentOf(s.cursorAt(line))
	return s.objectName(start) + "|" + above.item + "|" + cmp.Or(keyOf(s.text[line:start]), above.key)
}

// lineStart returns the beginning of the line with a position, but no position before the template.
func (s *sites) lineStart(pos int) int {
	return max(strings.LastIndex(s.text[:pos], "\n")+1, s.start)
}

// cursorAt returns the cursor for the line that begins at an offset.
func (s *sites) cursorAt(line int) cursor {
	column, isItem := columnOf(s.text[line:])
	if isItem {
		// The line begins a new item of a list. The fields above it in the same column belong to the previous item.
		column--
	}
	return cursor{line, column}
}

// parentOf returns the key and the item that enclose a cursor. It remembers the results of [sites.readAbove].
func (s *sites) parentOf(c cursor) parent {
	if c.line <= s.start || c.column <= 0 {
		return parent{} // Nothing encloses the first line, or a key at the top level.
	}

	found, known := s.parents[c]
	if !known {
		found = s.readAbove(c)
		s.parents[c] = found
	}
	return found
}

// readAbove finds the parent of a cursor from the line above it, and continues upwards through [sites.parentOf].
func (s *sites) readAbove(c cursor) parent {
	line := s.lineStart(c.line - 1)
	above := s.text[line : c.line-1]
	if strings.HasPrefix(above, "---") {
		return parent{} // The YAML document begins here.
	}

	// Skip a line that is indented further, because it belongs to a sibling. Also skip comments, and lines with only
	// actions.
	column, _ := columnOf(above)
	written := ""
	if column <= c.column {
		written = literalText(above)
	}
	if written == "" || strings.HasPrefix(written, "#") {
		return s.parentOf(cursor{line, c.column})
	}

	// The line is a sibling or, if it is indented less, the parent. What it says overrides the lines further up.
	found := s.parentOf(s.cursorAt(line))
	if column < c.column {
		found.key = written
	}
	if item := itemLine.FindStringSubmatch(written); item != nil {
		found.item = item[1]
	}
	return found
}

// objectName returns the name of the object whose document contains a position, without the parts that
// actions print.
func (s *sites) objectName(pos int) string {
	pos = min(max(pos, s.start), s.end)

	// The YAML document reaches from the last separator that ends before pos to the next one.
	start := s.start
	end := s.end
	if before, _ := slices.BinarySearch(s.separators, pos-len(documentSeparator)+1); before > 0 {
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

// nameIn returns the value of the first key "name" in a YAML document, which is usually metadata.name.
func nameIn(document string) string {
	for line := range strings.Lines(document) {
		if !strings.Contains(line, "name:") {
			continue // This saves the regular expressions for most lines.
		}
		if named := nameLine.FindStringSubmatch(literalText(line)); named != nil {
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
	// anyAction matches an action with standard delimiters. controlAction matches those that print nothing.
	anyAction     = regexp.MustCompile(`\{\{.*?\}\}`)
	controlAction = regexp.MustCompile(`\{\{-?\s*(?:if|else|end|with|range|define|block|/\*|\$\w*\s*:?=).*?\}\}`)
	// printedField matches what an action prints, a field or variable, and its last name.
	printedField  = regexp.MustCompile(`[.$](?:[A-Za-z]\w*\.)*([A-Za-z]\w*)`)
	wordCharacter = regexp.MustCompile(`\w`)
	quoteRemover  = strings.NewReplacer(`"`, "", `'`, "")
)

// literalText returns the text of a line without actions, quotes and indentation.
func literalText(line string) string {
	line = anyAction.ReplaceAllString(line, "")
	return strings.Join(strings.Fields(quoteRemover.Replace(line)), " ")
}

// keyOf returns the YAML key in the text between the start of a line and a value, such as "password:". For a computed
// key, as in "{{ $user.name }}: ", it returns the last name of each field or variable.
func keyOf(beforeValue string) string {
	beforeValue = controlAction.ReplaceAllString(beforeValue, "")
	key := literalText(beforeValue)
	if at := strings.LastIndexAny(key, "{,"); at >= 0 {
		// In a map on one line, such as {user: a, password: …}, only the last key counts.
		key = strings.TrimSpace(key[at+1:])
	}
	if wordCharacter.MatchString(key) {
		return key
	}

	// No word is left without the actions, so they print the key, if there is one.
	for _, field := range printedField.FindAllStringSubmatch(beforeValue, -1) {
		key = field[1] + " " + key
	}
	return key
}

// columnOf returns the column at which the content of a line begins, and whether the line begins an item of a list.
// The content of an item begins after its dash.
func columnOf(line string) (column int, isItem bool) {
	content := strings.TrimLeft(line, " ")
	if strings.HasPrefix(content, "- ") {
		return len(line) - len(strings.TrimLeft(content[1:], " ")), true
	}
	return len(line) - len(content), false
}

// variableAt returns the variable or field at a position.
func (s *sites) variableAt(pos parse.Pos) string {
	return leadingVariable.FindString(s.text[min(int(pos), len(s.text)):])
}

var leadingVariable = regexp.MustCompile(`^[.$\w]+`)

// callText returns the call at a position as its author wrote it, such as "randAlphaNum 10". It is cut off at the end
// of the line, or after 100 bytes.
func (s *sites) callText(pos parse.Pos) string {
	const maxLength = 100
	text := s.text[min(int(pos), len(s.text)):]

	// depth counts the open parentheses within the call. quote is the character that has opened the current string.
	depth := 0
	quote := rune(0)
	for at, char := range text {
		endsCommand := char == ')' || (char == '|' && depth == 0)
		endsAction := strings.HasPrefix(text[at:], "}}") || strings.HasPrefix(text[at:], " -}}")

		// The order matters: nothing inside a string ends the call, and neither does a parenthesis that closes an
		// argument.
		switch {
		case char == '\n' || at > maxLength:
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
