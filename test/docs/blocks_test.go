package docs_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
)

// A snippet is a code block of a page.
type snippet struct {
	Language string
	// Line is the line of the page at which Text begins.
	Line int
	Text string
}

// manual returns the pages that users read, by their paths in the repository.
func manual(t *testing.T) map[string]string {
	t.Helper()
	pages := map[string]string{}
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/*/*.md"} {
		names, err := fs.Glob(os.DirFS(root), pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("no pages match %s: %v", pattern, err)
		}
		for _, name := range names {
			pages[name] = readFile(t, name)
		}
	}
	return pages
}

// readFile returns the content of a file, given its path in the repository.
func readFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// snippets returns the code blocks of a page, whether they are fenced or indented.
func snippets(page string) []snippet {
	source := []byte(page)
	var found []snippet
	var visit func(ast.Node)
	visit = func(node ast.Node) {
		if slices.Contains([]ast.NodeKind{ast.KindCodeBlock, ast.KindFencedCodeBlock}, node.Kind()) && node.Lines().Len() > 0 {
			s := snippet{Line: 1 + bytes.Count(source[:node.Lines().At(0).Start], []byte("\n")), Text: string(node.Lines().Value(source))}
			if fenced, ok := node.(*ast.FencedCodeBlock); ok {
				s.Language = strings.ToLower(string(fenced.Language(source)))
			}
			found = append(found, s)
		}
		for child := node.FirstChild(); child != nil; child = child.NextSibling() {
			visit(child)
		}
	}
	visit(goldmark.DefaultParser().Parse(text.NewReader(source)))
	return found
}

func (s snippet) isHCL() bool { return s.Language == "terraform" || s.Language == "hcl" }

func TestSnippets(t *testing.T) {
	page := "# Title\n\n```hcl\na\n```\n\n1. Step\n\n   ~~~sh\n   b\n   ~~~\n\nText\n\n    c\n\n````markdown\n```\nd\n```\n````\n"
	want := []snippet{{"hcl", 4, "a\n"}, {"sh", 10, "b\n"}, {"", 15, "c\n"}, {"markdown", 18, "```\nd\n```\n"}}
	if diff := cmp.Diff(want, snippets(page)); diff != "" {
		t.Error(diff)
	}
}
