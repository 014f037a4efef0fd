package docs_test

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	errorHeading = regexp.MustCompile(`(?m)^### (.+)$`)
	// errorRow matches a row of the table of other errors, which begins with a title.
	errorRow     = regexp.MustCompile(`(?m)^\| ([^|]+) \|`)
	printedTitle = regexp.MustCompile(`(?m)^Error: (.+)$`)
)

// errorsOfOtherPrograms are the titles in the words of Terraform or Kubernetes.
var errorsOfOtherPrograms = []string{
	"Failed to query available provider packages",
	"The package doesn't match any of the checksums",
	"Provider produced inconsistent final plan",
	"Field is immutable",
}

// A user searches the guide for the title of an error, so a reworded title must change there, too.
func TestTroubleshootingHasTheTitlesOfErrors(t *testing.T) {
	const page = "docs/guides/troubleshooting.md"
	text := readFile(t, page)
	_, section, _ := strings.Cut(text, "\n## Other errors\n")
	_, table, _ := strings.Cut(section, "| --- |\n")

	headings := errorHeading.FindAllStringSubmatch(text, -1)
	rows := errorRow.FindAllStringSubmatch(table, -1)
	if len(headings) == 0 || len(rows) == 0 {
		t.Fatalf("%s has %d headings and %d rows for errors, want some of both", page, len(headings), len(rows))
	}

	texts := textsOfTheProvider(t)
	for _, match := range slices.Concat(headings, rows) {
		if title := match[1]; !slices.Contains(errorsOfOtherPrograms, title) && !isAmong(title, texts) {
			t.Errorf("%s: no message has the title %q", page, title)
		}
	}
}

// textsOfTheProvider returns the messages in the code. It adds the titles in golden texts, because the code puts some
// together from parts.
func textsOfTheProvider(t *testing.T) []string {
	t.Helper()
	var texts []string
	eachFile(t, func(_ *token.FileSet, _ string, file *ast.File) {
		for _, m := range messages(file) {
			texts = append(texts, m.text)
		}
	})
	for _, golden := range read(t, path.Join(root, "test/acceptance/testdata/golden")) {
		for _, match := range printedTitle.FindAllStringSubmatch(golden, -1) {
			texts = append(texts, match[1])
		}
	}
	return texts
}

// isAmong reports whether a title is the whole of a text. An ellipsis stands for a name, a number or a formatting verb.
func isAmong(title string, texts []string) bool {
	pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(title), "…", `\S+`) + "$")
	return slices.ContainsFunc(texts, pattern.MatchString)
}

func TestIsAmong(t *testing.T) {
	texts := []string{"Unknown kind", "Component %s failed after %s"}
	for title, want := range map[string]bool{
		"Unknown kind":                   true,
		"Component … failed after …":     true,
		"Unknown":                        false,
		"Component …":                    false,
		"Component … has failed after …": false,
	} {
		if got := isAmong(title, texts); got != want {
			t.Errorf("%q: got %t, want %t", title, got, want)
		}
	}
}
