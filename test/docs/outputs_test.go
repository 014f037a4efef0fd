package docs_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// inputLanguages are the languages of what users write. A block in any other language is the output of a program.
var inputLanguages = []string{"terraform", "hcl", "sh", "shell", "bash", "yaml", "json", "rego", "mermaid", "diff"}

// uncompared holds screens that differ from run to run. A test writes it, but cannot compare it.
const uncompared = "test/excerpts/plans/getting-started-watch.txt"

// TestOutputsComeFromTests checks that each plan, error and output on a page is part of a file that a test compares.
func TestOutputsComeFromTests(t *testing.T) {
	outputs := comparedOutputs(t)
	for name, page := range manual(t) {
		// These pages are written by programs, and their blocks are signatures and commands.
		if strings.HasPrefix(name, "docs/functions/") || strings.HasPrefix(name, "docs/"+measured) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			for _, s := range typedOutputs(page, outputs) {
				t.Errorf("%s:%d: no test compares this output. Include it with codefile from messages/ or test/excerpts/plans/:\n%s",
					name, s.Line, s.Text)
			}
		})
	}
}

// placeholder matches what golden texts have in place of durations, digests, times and generated names.
var placeholder = regexp.MustCompile(`\b(SECONDS|DIGEST|COMMIT|HASH|YYYY|xxxxxx|N restarts|process N)\b|:PORT\b`)

func TestOutputsHaveNoPlaceholders(t *testing.T) {
	for name, page := range manual(t) {
		for _, s := range snippets(page) {
			if found := placeholder.FindString(s.Text); found != "" && !slices.Contains(inputLanguages, s.Language) {
				t.Errorf("%s:%d: the output has the placeholder %s. Quote a real one from test/excerpts/plans/", name, s.Line, found)
			}
		}
	}
}

// comparedOutputs returns the golden texts of the stories, and the outputs in examples/ and test/excerpts/ that a test names.
func comparedOutputs(t *testing.T) []string {
	t.Helper()
	var outputs []string
	for _, golden := range read(t, path.Join(root, "test/acceptance/testdata/golden")) {
		outputs = append(outputs, strings.ReplaceAll(golden, "-xxxxxx", ""))
	}
	tests := sourceOfTests(t)
	for _, folder := range []string{"examples", "test/excerpts"} {
		for name, content := range read(t, path.Join(root, folder)) {
			name = path.Join(folder, name)
			file := path.Base(name)
			tested := strings.Contains(tests, file+`"`) && file != "README.md"
			if path.Dir(name) == "test/excerpts/plans" {
				tested = tested || strings.Contains(tests, `"`+strings.TrimSuffix(file, ".txt")+`"`)
				if !tested {
					t.Errorf("%s: no test names this file, so nothing keeps it true", name)
				}
			}
			if tested && name != uncompared && slices.Contains([]string{".txt", ".md"}, path.Ext(name)) {
				outputs = append(outputs, content)
			}
		}
	}
	return outputs
}

// sourceOfTests returns the code of the tests that run the provider or its commands.
func sourceOfTests(t *testing.T) string {
	t.Helper()
	var code strings.Builder
	for _, pattern := range []string{"test/*/*_test.go", "cmd/*/*_test.go", "internal/*/*_test.go"} {
		names, err := fs.Glob(os.DirFS(root), pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			if path.Dir(name) != "test/docs" {
				code.WriteString(readFile(t, name))
			}
		}
	}
	return code.String()
}

// typedOutputs returns the outputs on a page that are not part of a known one. Indentation and line breaks do not count.
func typedOutputs(page string, known []string) []snippet {
	words := func(text string) string { return " " + strings.Join(strings.Fields(text), " ") + " " }
	return slices.DeleteFunc(snippets(page), func(s snippet) bool {
		// Diagrams and directory trees have corners, which Terraform never prints.
		if slices.Contains(inputLanguages, s.Language) || strings.ContainsAny(s.Text, "┌└") {
			return true
		}
		quoted := words(s.Text)
		return slices.ContainsFunc(known, func(output string) bool { return strings.Contains(words(output), quoted) })
	})
}

func TestTypedOutputs(t *testing.T) {
	known := []string{"Plan:\n  replicas: 1 -> 20\n  image: a -> b\nDone\n"}
	cases := map[string]struct {
		page string
		want int
	}{
		"a whole output":            {"```text\n" + known[0] + "```", 0},
		"a part of an output":       {"```text\nreplicas: 1 -> 20\nimage: a -> b\n```", 0},
		"a changed output":          {"```text\nreplicas: 1 -> 2\n```", 1},
		"an output with a gap":      {"```text\nPlan:\nDone\n```", 1},
		"a block with no language":  {"```\nError: none\n```", 1},
		"a session with its output": {"```console\n$ terraform plan\nNo changes.\n```", 1},
		"a command":                 {"```sh\nterraform plan\n```", 0},
		"a directory tree":          {"```text\nshop\n└── main.tf\n```", 0},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := typedOutputs(c.page, known); len(got) != c.want {
				t.Errorf("got %v, want %d", got, c.want)
			}
		})
	}
}
