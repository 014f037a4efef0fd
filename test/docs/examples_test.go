package docs_test

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const exampleIndex = "examples/README.md"

// referenceSnippets are the folders of examples/ in which tfplugindocs looks for the snippets of the reference.
var referenceSnippets = []string{"actions", "data-sources", "ephemeral-resources", "functions", "list-resources", "provider", "resources"}

var (
	// indexRow matches a row of the index. Its groups are the folder of the example and its guide.
	indexRow = regexp.MustCompile(`(?m)^\| \[[^\]]+\]\(([\w-]+)\) \|.+\| \[[^\]]+\]\(\.\./docs/(guides/[\w-]+\.md)[^)]*\) \|$`)
	// firstExample matches an item of the list of examples to begin with. Its group is the folder.
	firstExample = regexp.MustCompile(`(?m)^\d+\. \[[^\]]+\]\(([\w-]+)\)`)
)

func TestIndexListsEachExampleOnce(t *testing.T) {
	entries, err := os.ReadDir(path.Join(root, "examples"))
	if err != nil {
		t.Fatal(err)
	}
	var folders, listed []string
	for _, entry := range entries {
		if entry.IsDir() && !slices.Contains(referenceSnippets, entry.Name()) {
			folders = append(folders, entry.Name())
		}
	}
	for _, row := range indexRow.FindAllStringSubmatch(readFile(t, exampleIndex), -1) {
		listed = append(listed, row[1])
	}
	slices.Sort(listed)
	if diff := cmp.Diff(folders, listed); diff != "" {
		t.Errorf("%s needs one row for each example, with a link to its guide (-folders +rows):\n%s", exampleIndex, diff)
	}
}

// TestFirstExamples checks that the examples to begin with have the files for the commands in the index.
func TestFirstExamples(t *testing.T) {
	first := firstExample.FindAllStringSubmatch(readFile(t, exampleIndex), -1)
	if len(first) != 5 {
		t.Errorf("%s promises five examples to begin with, and lists %d", exampleIndex, len(first))
	}
	for _, item := range first {
		for _, file := range []string{"README.md", "main.tf", "change.tfvars"} {
			if _, err := os.Stat(path.Join(root, "examples", item[1], file)); err != nil {
				t.Error(err)
			}
		}
	}
}

// A reader who sets TF_VAR_kubeconfig for a throw-away cluster must not deploy to their real one.
func TestExamplesFollowTheVariableKubeconfig(t *testing.T) {
	for _, row := range indexRow.FindAllStringSubmatch(readFile(t, exampleIndex), -1) {
		var configuration string
		for name, text := range read(t, path.Join(root, "examples", row[1])) {
			if path.Ext(name) == ".tf" {
				configuration += text
			}
		}
		if strings.Contains(configuration, `provider "component"`) && !strings.Contains(configuration, "var.kubeconfig") {
			t.Errorf("examples/%s connects to a cluster, but does not use var.kubeconfig", row[1])
		}
		if regexp.MustCompile(`config_path\s*=\s*"`).MatchString(configuration) {
			t.Errorf("examples/%s has a fixed config_path", row[1])
		}
	}
}

func TestGuidesLinkToTheirExamples(t *testing.T) {
	for _, row := range indexRow.FindAllStringSubmatch(readFile(t, exampleIndex), -1) {
		example, guide := row[1], "templates/"+row[2]+".tmpl"
		if !linksToExample(readFile(t, guide), example) {
			t.Errorf("%s does not link to examples/%s. Use its address on GitHub, because the registry serves only docs/", guide, example)
		}
	}
}

// linksToExample reports whether a page links to the folder of an example on GitHub, or to a file in it.
func linksToExample(page, example string) bool {
	return slices.ContainsFunc(linkTarget.FindAllStringSubmatch(page, -1), func(match []string) bool {
		target, _, _ := strings.Cut(match[1], "#")
		return repository.MatchString(target) && strings.HasPrefix(repository.ReplaceAllString(target, "")+"/", "examples/"+example+"/")
	})
}

func TestLinksToExample(t *testing.T) {
	const here = "https://github.com/kubewave/terraform-provider-component/"
	for page, want := range map[string]bool{
		"[a](" + here + "tree/main/examples/patch)":         true,
		"[a](" + here + "tree/main/examples/patch#run)":     true,
		"[a](" + here + "blob/main/examples/patch/main.tf)": true,
		"[a](" + here + "tree/main/examples/patches)":       false,
		"[a](examples/patch)":                               false,
		`{{tffile "examples/patch/main.tf"}}`:               false,
	} {
		if got := linksToExample(page, "patch"); got != want {
			t.Errorf("%s: got %t, want %t", page, got, want)
		}
	}
}
