package docs_test

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"testing"
)

var (
	pageTitle = regexp.MustCompile(`(?m)^page_title: "(.+)"$`)
	// namedGuide matches the title of a guide in a message, and the section before it, if there is one.
	namedGuide = regexp.MustCompile(`(?:"([^"]+)" in )?the guide "([^"]+)"`)
)

// A message has no links, so users search the manual for the title that it names.
func TestMessagesNameExistingTitles(t *testing.T) {
	guides := map[string]string{}
	for _, page := range read(t, path.Join(root, "docs/guides")) {
		if match := pageTitle.FindStringSubmatch(page); match != nil {
			guides[match[1]] = page
		}
	}

	named := 0
	eachFile(t, func(files *token.FileSet, _ string, file *ast.File) {
		for _, m := range messages(file) {
			named += len(namedGuide.FindAllString(m.text, -1))
			for _, title := range missingTitles(m.text, guides) {
				t.Errorf("%s: the manual lacks the title %q", files.Position(m.position), title)
			}
		}
	})
	if named == 0 {
		t.Error("found no message that names a guide")
	}
	for _, title := range missingTitles(readFile(t, "docs/index.md"), guides) {
		t.Errorf("docs/index.md: the manual lacks the title %q", title)
	}
}

// missingTitles returns the guides and sections that a message names and that do not exist. guides has the pages by title.
func missingTitles(text string, guides map[string]string) []string {
	var missing []string
	for _, match := range namedGuide.FindAllStringSubmatch(text, -1) {
		section, title := match[1], match[2]
		page, exists := guides[title]
		if !exists {
			missing = append(missing, title)
		} else if section != "" && !hasSection(page, section) {
			missing = append(missing, section)
		}
	}
	return missing
}

func hasSection(page, section string) bool {
	headings := heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(page, ""), -1)
	return slices.ContainsFunc(headings, func(match []string) bool { return match[1] == section })
}

func TestMissingTitles(t *testing.T) {
	guides := map[string]string{
		"Recipes":           "## Run a Job\n\n```sh\n# Comment\n```\n",
		"Migrate from Flux": "## Suspend\n",
	}
	for text, want := range map[string][]string{
		`Follow the guide "Recipes".`:                    nil,
		`See "Run a Job" in the guide "Recipes".`:        nil,
		`Follow the guide "Recipe".`:                     {"Recipe"},
		`See "Run" in the guide "Recipes".`:              {"Run"},
		`See "Suspend" in the guide "Recipes".`:          {"Suspend"},
		`See "Comment" in the guide "Recipes".`:          {"Comment"},
		`See the guide "Recipes", or the guide "Other".`: {"Other"},
	} {
		if got := missingTitles(text, guides); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
