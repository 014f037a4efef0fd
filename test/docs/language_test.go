package docs_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// longestSentence is how many words a sentence can have.
const longestSentence = 30

// translated matches phrases that read as if translated, with what to write instead.
var translated = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`(?i)\bwhat it is when\b`), "what to do when"},
	{regexp.MustCompile(`(?i)\brevision that the source must have\b`), "expected revision of the source"},
	{regexp.MustCompile(`(?i)\bis at another one\b`), "has a different one"},
	{regexp.MustCompile(`(?i)\b(is|what is) left undone\b`), "pending changes"},
	{regexp.MustCompile(`(?i)\bwho may not\b`), "without permission to"},
	{regexp.MustCompile(`(?i)\blearns? from the first\b`), "assumes that"},
	{regexp.MustCompile(`\bIt goes\.|\bthey go\b`), "is deleted"},
	{regexp.MustCompile(`(?i)\b(made|makes|created?|creates) (\w+ )?anew\b`), "recreated"},
	{regexp.MustCompile(`(?i)\bfor good\b`), "permanently"},
	{regexp.MustCompile(`(?i)\blets? go of\b`), "releases"},
	{regexp.MustCompile(`(?i)\bwhat it gives\b`), "the file at"},
	{regexp.MustCompile(`(?i)\bif the new content is meant\b`), "to use the new file"},
	{regexp.MustCompile(`(?i)\bit exists without an owner\b`), "already exists and is not managed by any component"},
	{regexp.MustCompile(`(?i)\bothers have changed fields of\b`), "was modified outside Terraform"},
	{regexp.MustCompile(`(?i)\bfields that others set on\b`), "fields set by other tools"},
	{regexp.MustCompile(`(?i)\bsomething else tomorrow\b`), "can point to new content over time"},
	{regexp.MustCompile(`(?i)\bnot a type that others still use\b`), "keeps CRDs that other instances still use"},
}

// TestLanguage checks the documentation with the descriptions of all attributes, the texts in the root folder, and the
// indexes of the stories and examples.
func TestLanguage(t *testing.T) {
	pages := read(t, filepath.Join(root, "docs"))
	maps.DeleteFunc(pages, func(name, _ string) bool { return filepath.Ext(name) != ".md" })
	for _, name := range []string{"README.md", "CHANGELOG.md", "INSTALL.md", "CONTRIBUTING.md", "DESIGN.md", "test/README.md", exampleIndex} {
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		pages[name] = string(text)
	}
	for name, text := range pages {
		for _, problem := range languageProblems(text) {
			t.Errorf("%s: %s", name, problem)
		}
	}
}

// languageProblems returns the long sentences and the translated phrases of a page.
func languageProblems(page string) []string {
	var problems []string
	for _, sentence := range sentences(page) {
		if words := len(strings.Fields(sentence)); words > longestSentence {
			problems = append(problems, fmt.Sprintf("%d words in one sentence: %s", words, sentence))
		}
		for _, phrase := range translated {
			if found := phrase.pattern.FindString(sentence); found != "" {
				problems = append(problems, fmt.Sprintf("%q: write %q or similar: %s", found, phrase.instead, sentence))
			}
		}
	}
	return problems
}

var (
	// frontMatter matches the beginning of a page up to its description.
	frontMatter = regexp.MustCompile(`(?s)\A---\n.*?description: \|-\n`)
	codeBlock   = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	inlineCode  = regexp.MustCompile("`[^`\n]+`")
	link        = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	// schemaNotes matches what tfplugindocs adds to the description of an attribute: its name, its type and a link.
	schemaNotes = regexp.MustCompile(`(?m)^- CODE \([A-Z][^)]*\)|\(see below for nested schema\)$`)
	// startOfText matches the lines at which a new text starts: items, rows of tables, headings.
	startOfText   = regexp.MustCompile(`(?m)^ *([-*|#]|\d+\.) *`)
	endOfCell     = regexp.MustCompile(`(?m) \|( |$)`)
	endOfSentence = regexp.MustCompile(`[.!?][*)"]*\s+`)
)

// sentences returns the sentences of a page, without code.
func sentences(page string) []string {
	page = frontMatter.ReplaceAllString(page, "")
	page = codeBlock.ReplaceAllString(page, "\n\n")
	page = inlineCode.ReplaceAllString(page, "CODE")
	page = link.ReplaceAllString(page, "$1")
	page = schemaNotes.ReplaceAllString(page, "\n\n")
	page = startOfText.ReplaceAllString(page, "\n\n")
	page = endOfCell.ReplaceAllString(page, "\n\n")
	var all []string
	for paragraph := range strings.SplitSeq(page, "\n\n") {
		for _, sentence := range endOfSentence.Split(strings.Join(strings.Fields(paragraph), " ")+" ", -1) {
			sentence = strings.TrimSpace(sentence)
			if sentence != "" {
				all = append(all, sentence)
			}
		}
	}
	return all
}

func TestLanguageProblems(t *testing.T) {
	long := strings.Repeat("word ", longestSentence)
	cases := map[string]struct {
		page string
		want int
	}{
		"a sentence of 30 words":           {long + ".", 0},
		"a sentence of 31 words":           {long + "more.", 1},
		"two sentences":                    {long + ". " + long + ".", 0},
		"a long sentence over two lines":   {long + "\n" + long, 1},
		"two items of a list":              {"- " + long + "\n- " + long, 0},
		"two cells of a table":             {"| " + long + " | " + long + " |", 0},
		"code counts as one word":          {"`" + long + long + "`", 0},
		"code blocks do not count":         {"```text\n" + long + long + "\n```", 0},
		"a translated phrase":              {"The object is deleted and created anew.", 1},
		"a translated phrase that is code": {"`created anew`", 0},
		"a description of 30 words":        {"- `name` (String, Sensitive) " + long + ". (see [below for nested schema](#x))", 0},
		"a description of 31 words":        {"- `name` (String, Sensitive) " + long + "more. (see [below for nested schema](#x))", 1},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if problems := languageProblems(c.page); len(problems) != c.want {
				t.Errorf("got %q, want %d problems", problems, c.want)
			}
		})
	}
}
