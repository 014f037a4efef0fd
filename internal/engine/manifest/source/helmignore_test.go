package source

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/ignore"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

func TestHelmignoreMeansTheSameOnEverySystem(t *testing.T) {
	names := []string{"a.tgz", "charts/db.tgz", "ci/a.yaml", "ci/more/b.yaml", "files/ci/a.yaml", "templates/.swp", "templates/sub/.keep"}
	for text, want := range map[string]string{
		"":                  "templates/.swp",
		"*.tgz":             "a.tgz charts/db.tgz templates/.swp",
		"/*.tgz":            "a.tgz templates/.swp",
		"ci/*.yaml\r\n":     "ci/a.yaml templates/.swp",
		" /ci/*/b.yaml":     "ci/more/b.yaml templates/.swp",
		"ci/more/":          "ci/more/b.yaml templates/.swp",
		"ci/a.yaml/":        "templates/.swp",
		"# ci/[ is no rule": "templates/.swp",
		"!ci/a.yaml":        strings.Join(names, " "),
	} {
		files := Files{ignore.HelmIgnore: text}
		for _, name := range names {
			files[name] = ""
		}
		from, err := files.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		kept, err := chartFiles(from, ".")
		if err != nil {
			t.Fatal(err)
		}
		ignored := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(kept, name) })
		if diff := cmp.Diff(want, strings.Join(ignored, " ")); diff != "" {
			t.Errorf("%q:\n%s", text, diff)
		}
	}
}

func TestIgnoreRulesAreThoseOfHelm(t *testing.T) {
	if filepath.Separator != '/' {
		t.Skip("Helm's own rules match other files on Windows")
	}
	for _, text := range []string{"", "a/b", "/a/b/", "!a/b", "!/a/*/", "!/a", "a/", "*/b", "#a/b", "/#a/b"} {
		helm, err := ignore.Parse(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		helm.AddDefaults()
		own, err := ignoreRules(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"a", "b", "a/b", "a/b/c", "c/a/b", "#a/b", "templates/.a", "templates/a", "a/templates/.a"} {
			for _, kind := range []memfs.Node{memfs.File(nil), memfs.Tree(nil)} {
				if got, want := own.Ignore(name, kind), helm.Ignore(name, kind); got != want {
					t.Errorf("%q ignores %s: %v, want %v", text, name, got, want)
				}
			}
		}
	}
}
