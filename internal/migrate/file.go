package migrate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

const byteOrderMark = "\ufeff"

// A file is a parsed file with the edits that are planned for it. The edits replace ranges of its text,
// because the syntax tree of hclwrite can neither move an argument with its comments nor keep unusual spacing.
type file struct {
	path     string
	original string
	// source is the original without a byte order mark, and with LF if all its lines end in CRLF.
	source    string
	bom, crlf bool
	body      *hclsyntax.Body
	comments  []span
	edits     []edit
}

// A span is a range of bytes in the source of a file.
type span struct{ from, to int }

func spanOf(r hcl.Range) span { return span{r.Start.Byte, r.End.Byte} }

func (s span) contains(inner span) bool { return s.from <= inner.from && inner.to <= s.to }

// An edit replaces a span. With an empty span, it inserts.
type edit struct {
	span
	text string
}

// parse parses a file, and notes its encoding and the places of its comments.
func parse(path, content string) (*file, error) {
	if strings.HasPrefix(content, "\xff\xfe") || strings.HasPrefix(content, "\xfe\xff") {
		return nil, fmt.Errorf("%s is encoded in UTF-16, which Terraform cannot read: save it as UTF-8", path)
	}

	f := &file{path: path, original: content}
	f.source, f.bom = strings.CutPrefix(content, byteOrderMark)
	lines := strings.Count(f.source, "\n")
	if lines > 0 && lines == strings.Count(f.source, "\r\n") {
		// New code is written with LF. For a file from Windows, content converts all lines back at the end.
		f.source = strings.ReplaceAll(f.source, "\r\n", "\n")
		f.crlf = true
	}

	parsed, diagnostics := hclsyntax.ParseConfig([]byte(f.source), path, hcl.InitialPos)
	if diagnostics.HasErrors() {
		// The later errors of a file usually follow from the first one.
		return nil, errors.Join(errors.New("invalid HCL in "+path), diagnostics.Errs()[0])
	}
	f.body, _ = parsed.Body.(*hclsyntax.Body)

	// The syntax tree has no comments. The token of a # comment includes its line break, which the span omits.
	tokens, _ := hclsyntax.LexConfig([]byte(f.source), path, hcl.InitialPos)
	for _, token := range tokens {
		if token.Type == hclsyntax.TokenComment {
			from := token.Range.Start.Byte
			f.comments = append(f.comments, span{from, from + len(strings.TrimRight(string(token.Bytes), "\r\n"))})
		}
	}
	return f, nil
}

func (f *file) replace(s span, text string) { f.edits = append(f.edits, edit{s, text}) }

func (f *file) insert(at int, text string) { f.replace(span{at, at}, text) }

// insertAfter adds a block after the one that ends at an offset, and after a comment in its last line.
// Blank lines separate it from its neighbours.
func (f *file) insertAfter(end int, text string) {
	end = f.trailingEnd(end)
	text = "\n\n" + strings.TrimSpace(text)
	_, below, _ := strings.Cut(f.source[end:], "\n")
	if next, _, _ := strings.Cut(below, "\n"); !isBlank(next) {
		text += "\n"
	}
	f.insert(end, text)
}

// text returns a part of the source with the file's edits and further ones. If an edit lies inside another one,
// only the outer one is applied: its text is expected to contain the result of the inner one.
func (f *file) text(part span, more ...edit) string {
	var edits []edit
	for _, planned := range [][]edit{more, f.edits} {
		for _, e := range planned {
			if part.contains(e.span) {
				edits = append(edits, e)
			}
		}
	}
	slices.SortStableFunc(edits, func(a, b edit) int {
		bothReplace := a.from < a.to && b.from < b.to
		if a.from == b.from && bothReplace {
			return cmp.Compare(b.to, a.to) // The outer edit comes first.
		}
		// An insertion comes before a replacement that begins at the same offset, so both are applied.
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
	})

	var text strings.Builder
	at := part.from
	for _, e := range edits {
		// An edit that begins earlier lies inside the one that was applied last.
		if e.from >= at {
			text.WriteString(f.source[at:e.from] + e.text)
			at = e.to
		}
	}
	return text.String() + f.source[at:part.to]
}

// code returns the text of an expression, in a form that other tokens can follow.
func (f *file) code(e hclsyntax.Expression) string {
	text := f.text(spanOf(e.Range()))
	if strings.HasPrefix(text, "<<") {
		return "(" + text + "\n)" // A heredoc ends with its line.
	}
	return text
}

// content returns the edited file in its original encoding.
func (f *file) content() string {
	if len(f.edits) == 0 {
		return f.original
	}

	text := formatLike(f.source, f.text(span{0, len(f.source)}))
	if f.crlf {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	if f.bom {
		text = byteOrderMark + text
	}
	return text
}

func format(text string) string { return string(hclwrite.Format([]byte(text))) }

// formatLike formats a text as terraform fmt does, but only if its former version was formatted so.
func formatLike(former, text string) string {
	if format(former) == former {
		return format(text)
	}
	return text
}

// indented formats the content of a block, with unit for each level. It does not indent the first line.
func indented(content, unit string) string {
	// The formatter indents the content correctly if it is inside a block, which is cut off again at the end.
	const open, closing = "block {\n", "\n}"
	text := format(open + content + closing)

	// It uses two spaces for each level. Replace them, except in a heredoc, where they are a part of the value.
	tokens, _ := hclsyntax.LexConfig([]byte(text), "", hcl.InitialPos)
	var result strings.Builder
	at := 0
	heredocs := 0
	for _, token := range tokens {
		gap := text[at:token.Range.Start.Byte]
		if heredocs == 0 && strings.HasSuffix(text[:at], "\n") {
			gap = strings.Repeat(unit, len(gap)/2)
		}
		result.WriteString(gap + string(token.Bytes))
		at = token.Range.End.Byte

		switch token.Type {
		case hclsyntax.TokenOHeredoc:
			heredocs++
		case hclsyntax.TokenCHeredoc:
			heredocs--
		}
	}
	return strings.TrimSpace(strings.TrimSuffix(strings.TrimPrefix(result.String(), open), closing))
}
