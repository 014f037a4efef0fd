package docs_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

var (
	linkTarget = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	// repository matches links to this repository, which the registry needs for files outside docs/.
	repository = regexp.MustCompile(`^https://github\.com/kubewave/terraform-provider-component/(blob|tree)/main/`)
	heading    = regexp.MustCompile(`(?m)^#+ (.+)$`)
	anchorTag  = regexp.MustCompile(`<a id="([^"]+)">`)
	notInSlug  = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
)

// TestLinks checks that all links within the repository lead to a file and a section.
func TestLinks(t *testing.T) {
	files := os.DirFS(root)
	for _, pattern := range []string{"*.md", "docs/*.md", "docs/*/*.md", exampleIndex, "examples/*/README.md", "test/README.md", "test/*/README.md"} {
		pages, err := fs.Glob(files, pattern)
		if err != nil || len(pages) == 0 {
			t.Fatalf("no pages match %s: %v", pattern, err)
		}
		for _, page := range pages {
			for _, target := range brokenLinks(t, files, page) {
				t.Errorf("%s: broken link to %s", page, target)
			}
		}
	}
}

// GitHub has no side bar, so the README must lead to all guides.
func TestReadmeListsAllGuides(t *testing.T) {
	pages, err := fs.Glob(os.DirFS(root), "docs/guides/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatalf("found no guides: %v", err)
	}
	readme := readFile(t, "README.md")
	for _, page := range pages {
		if !strings.Contains(readme, "("+page+")") {
			t.Errorf("README.md: add a link to %s", page)
		}
	}
}

// sideBar has the groups in which the registry shows the guides. It sorts them by name.
var sideBar = []string{"1. Start", "2. Deploy", "3. Operate", "4. Migrate", "5. Reference"}

func TestGuidesAreInTheSideBar(t *testing.T) {
	for name, page := range read(t, path.Join(root, "docs/guides")) {
		if !slices.ContainsFunc(sideBar, func(group string) bool { return strings.Contains(page, "\nsubcategory: \""+group+"\"\n") }) {
			t.Errorf("docs/guides/%s: set its subcategory to one of %q", name, sideBar)
		}
	}
}

// The registry serves the first page without a final slash, so a relative link would lead one level too high.
// An absolute link would lead out of the registry.
func TestFirstPageLinksToNoOtherPage(t *testing.T) {
	for _, match := range linkTarget.FindAllStringSubmatch(withoutCode(t, os.DirFS(root), "docs/index.md"), -1) {
		if target := match[1]; !strings.HasPrefix(target, "#") {
			t.Errorf("docs/index.md: name the guide's title instead of a link to %s", target)
		}
	}
}

// brokenLinks returns the targets of a page's links that do not exist. It skips other sites.
func brokenLinks(t *testing.T, files fs.FS, page string) []string {
	t.Helper()
	var broken []string
	for _, match := range linkTarget.FindAllStringSubmatch(withoutCode(t, files, page), -1) {
		file, anchor, _ := strings.Cut(match[1], "#")
		switch {
		case repository.MatchString(file):
			file = path.Clean(repository.ReplaceAllString(file, ""))
		case strings.Contains(file, ":"):
			continue
		case file == "":
			file = page
		default:
			file = path.Join(path.Dir(page), file)
		}
		if _, err := fs.Stat(files, file); err != nil || anchor != "" && !slices.Contains(anchors(withoutCode(t, files, file)), anchor) {
			broken = append(broken, match[1])
		}
	}
	return broken
}

// withoutCode returns a page without its code blocks.
func withoutCode(t *testing.T, files fs.FS, page string) string {
	t.Helper()
	text, err := fs.ReadFile(files, page)
	if err != nil {
		t.Fatal(err)
	}
	return codeBlock.ReplaceAllString(string(text), "")
}

// anchors returns the anchors of a page, as GitHub names them.
func anchors(text string) []string {
	var all []string
	for _, match := range heading.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.ReplaceAll(notInSlug.ReplaceAllString(strings.ToLower(match[1]), ""), " ", "-"))
	}
	for _, match := range anchorTag.FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

func TestBrokenLinks(t *testing.T) {
	const here = "https://github.com/kubewave/terraform-provider-component/blob/main/"
	for target, broken := range map[string]bool{
		"../b.md":                     false,
		"../b.md#the-set-lists":       false,
		"../b.md#nested":              false,
		"#own":                        false,
		here + "b.md#nested":          false,
		"https://example.com/none.md": false,
		"b.md":                        true,
		"../b.md#comment":             true,
		"#nested":                     true,
		here + "none.md":              true,
	} {
		files := fstest.MapFS{
			"docs/a.md": {Data: []byte("# Own\n\n[text](" + target + ")\n")},
			"b.md":      {Data: []byte("## The `set` lists\n<a id=\"nested\"></a>\n```sh\n# comment\n```\n")},
		}
		if got := brokenLinks(t, files, "docs/a.md"); len(got) > 0 != broken {
			t.Errorf("%s: want broken: %v, got %q", target, broken, got)
		}
	}
}
