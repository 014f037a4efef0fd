package report

import (
	"regexp"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// hostile are texts that try to end the code they are in, to call people, and to run commands of
// GitLab.
var hostile = []string{
	"a|b` </details><script>alert(1)</script> @all #1 ![x](https://evil.example/x.png)",
	"\\|x\\`**bold**`` <!-- \n\n/close\n@all\n```\n</details>\n\n# heading\n````\n",
	"<img src=x onerror=alert(1)>\u202e\r\n/merge",
	"/close",
	"`",
	" ",
}

// ownHTML is the HTML that a report consists of.
var ownHTML = regexp.MustCompile(`^(<details( open)?><summary>[^<>]*</summary>|</details>|</?code>)$`)

// Names, values and messages can have no effect in a comment. A real Markdown parser looks at it.
func TestMarkdownIsInert(t *testing.T) {
	for _, h := range hostile {
		r := hostileReport(h)
		source := []byte(r.Markdown(CommentLimit))
		if match := regexp.MustCompile(`(?m)^/`).FindIndex(source); match != nil {
			t.Errorf("%q: a line begins with a slash:\n%s", h, source)
		}
		document := goldmark.New(goldmark.WithExtensions(extension.GFM)).Parser().Parse(text.NewReader(source))
		var cells []string
		err := ast.Walk(document, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
			if !entering {
				return ast.WalkContinue, nil
			}
			switch n := n.(type) {
			case *ast.HTMLBlock:
				for line := range strings.SplitSeq(strings.TrimSpace(string(n.Lines().Value(source))), "\n") {
					if !ownHTML.MatchString(line) {
						t.Errorf("%q: HTML in the report: %s", h, line)
					}
				}
				expectNoMention(t, string(n.Lines().Value(source)))
			case *ast.RawHTML:
				if html := string(n.Segments.Value(source)); !ownHTML.MatchString(html) {
					t.Errorf("%q: HTML in the report: %s", h, html)
				}
			case *ast.Link, *ast.Image, *ast.AutoLink:
				t.Errorf("%q: a link in the report:\n%s", h, source)
			case *ast.Heading:
				if n.Level > 3 || n.Level == 1 {
					t.Errorf("%q: a heading in the report:\n%s", h, source)
				}
			case *extast.TableCell:
				cells = append(cells, string(n.Lines().Value(source)))
			}
			return ast.WalkContinue, nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if len(cells) != 24 || cells[7] != inlineCode(h) || cells[22] != inlineCode(h) {
			t.Errorf("%q: the tables have the cells %q", h, cells)
		}
		if html := page(t, r); strings.Contains(html, "<script") || strings.Contains(html, "<img") {
			t.Errorf("%q: HTML in the page:\n%s", h, html)
		}
	}
}

// hostileReport is a report with the same text at each place that others can fill.
func hostileReport(h string) *Report {
	return &Report{
		Title: h,
		Messages: []Message{{Severity: "warning", Summary: h, Detail: h, Address: h}, {Severity: "error", Summary: h},
			{Severity: "error", Summary: h, Detail: h}},
		Others: []Resource{{Address: h, Action: "update"}},
		Components: []Component{{
			Resource: Resource{Address: h, Action: "update"},
			Overview: []string{phrase.Visible(h)}, Labels: phrase.Visible(h),
			Version: h, Concerns: []overview.Concern{{Risk: overview.RiskData, Text: h}, {Risk: overview.RiskRights, Text: h}},
			Objects: []Object{{ID: h, Action: "update", Summary: h, Fields: []Field{
				{Path: ".a", Lines: linesOf("", h)}, {Path: h, Lines: linesOf("x\n", h+"\n"+h)},
			}}},
		}, {Resource: Resource{Address: h, Action: "update"}, Note: "No object changes."}},
	}
}

// linesOf returns the diff of two texts, as a report has it.
func linesOf(before, after string) []diff.Line {
	o := Object{Fields: []Field{{Lines: overview.LinesOf(diff.Change{Before: before, After: after})}}}
	o.redactNames(redact.New())
	return o.Fields[0].Lines
}

// expectNoMention fails if a text that is not code calls people.
func expectNoMention(t *testing.T, text string) {
	t.Helper()
	if strings.Contains(text, "@") || regexp.MustCompile(`&#64;[^&]`).MatchString(text) {
		t.Errorf("a mention in the report: %s", text)
	}
}
