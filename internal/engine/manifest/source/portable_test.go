package source

import (
	"maps"
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// usesOnly says that the rendering parses one file, and names another.
type usesOnly struct{ parsed, named string }

func (u usesOnly) IsOnlyParsed(name string) bool { return name == u.parsed }
func (u usesOnly) IsNamed(name string) bool      { return name == u.named }

func TestWhichDifferencesBetweenCheckoutsCount(t *testing.T) {
	selectionOf := func(files Files) *Selection {
		artifact, err := files.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		selection, err := Select(t.Context(), artifact, component.SourceNeeds{Files: slices.Collect(maps.Keys(files))}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return selection
	}
	base := Files{"a.yaml": "a\n", "run.bat": "b\n"}
	for name, c := range map[string]struct {
		file, content      string
		isPortable, counts bool
	}{
		"a manifest has CRLF":          {"a.yaml", "a\r\n", false, false},
		"a script has CRLF":            {"run.bat", "b\r\n", false, true},
		"a binary file has such bytes": {"a.yaml", "\xff\r\n", true, true},
		"macOS leaves a file":          {"sub/.DS_Store", "", false, false},
		"macOS keeps attributes":       {"._a.yaml", "", false, false},
		"Terragrunt leaves a file":     {".terragrunt-source-manifest", "", false, false},
		"a template names such a file": {"Thumbs.db", "", false, true},
		"another hidden file":          {".env", "", true, true},
	} {
		files := maps.Clone(base)
		files[c.file] = c.content
		selection := selectionOf(files)
		counts := selection.Portable(usesOnly{"a.yaml", "Thumbs.db"}).Digest != selectionOf(base).Digest
		if selection.IsPortable() != c.isPortable || counts != c.counts {
			t.Errorf("%s: it is portable: %t, and counts: %t", name, selection.IsPortable(), counts)
		}
	}
}
