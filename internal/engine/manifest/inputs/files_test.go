package inputs

import (
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/repo"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// directory writes files. The content "-> x" makes a link to x.
func directory(t *testing.T, files map[string]string) source.Directory {
	t.Helper()
	folder := t.TempDir()
	for name, text := range files {
		name = filepath.Join(folder, name)
		err := os.MkdirAll(filepath.Dir(name), 0o700)
		if target, isLink := strings.CutPrefix(text, "-> "); err == nil && isLink {
			testneed.Symlink(t, target, name)
		} else if err == nil {
			err = os.WriteFile(name, []byte(text), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return source.Directory{Path: folder}
}

func TestFilesAreNotReadAgainForTheirOwnDigest(t *testing.T) {
	in := &Set{Source: directory(t, map[string]string{"a.yaml": ""})}
	first, err := Files(t.Context(), component.Component{}, in, "")
	if err != nil {
		t.Fatal(err)
	}
	if again, err := Files(t.Context(), component.Component{}, in, first.Digest); again != first || err != nil {
		t.Errorf("the files were read again, with the error %v", err)
	}
}

func TestWhichFilesCount(t *testing.T) {
	outside := "-> " + t.TempDir()
	from := directory(t, map[string]string{
		"plain/a.yaml": "", "plain/video.mp4": "", "plain/.venv": outside,
		"chart/Chart.yaml": "", "chart/.helmignore": "*.swp\nresult/", "chart/a.swp": "", "chart/result": outside,
		"base/kustomization.yaml": "configMapGenerator: [{files: [key=a.txt]}]", "base/a.txt": "", "base/unused.yaml": outside,
		"prod/kustomization.yaml":   "resources: [../base, ../prod]",
		"plugin/kustomization.yaml": "transformers: [t.yaml]", "plugin/t.yaml": "", "plugin/patch.yaml": "",
		"templates/.component-config.yaml": "includedFiles: [../base/*.txt]", "templates/a.tpl": "",
		"linked/a.yaml": "", "linked/more": outside,
		"through/kustomization.yaml": "resources: [../linked/more/a.yaml]",
		"large/kustomization.yaml":   "resources: [../plain/video.mp4]",
	})
	if err := os.Truncate(filepath.Join(from.Path, "plain", "video.mp4"), 70<<20); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"plain":     "plain/a.yaml",
		"chart":     "chart/.helmignore chart/Chart.yaml",
		"prod":      "base/a.txt base/kustomization.yaml prod/kustomization.yaml",
		"plugin":    "plugin/kustomization.yaml plugin/patch.yaml plugin/t.yaml",
		"templates": "base/a.txt templates/.component-config.yaml templates/a.tpl",
		"linked":    "error: linked/more: the symbolic link points outside",
		"through":   "error: linked/more: the symbolic link points outside",
		"large":     "error: has more than 64 MiB",
	} {
		used, err := Files(t.Context(), component.Component{Content: component.Content{Path: path}}, &Set{Source: from}, "")
		if problem, fails := strings.CutPrefix(want, "error: "); fails || err != nil {
			if !fails || err == nil || !strings.Contains(err.Error(), problem) {
				t.Errorf("%s: got %v, want %s", path, err, want)
			}
			continue
		}
		if names, _ := fs.Glob(used.FS, "*/*"); strings.Join(names, " ") != want {
			t.Errorf("%s: got %s, want %s", path, names, want)
		}
	}
}

func TestDigestOfTheWholeSourceStaysValid(t *testing.T) {
	// Earlier versions have stored this digest for the manifest "a" and the README "one".
	const whole = "sha256:f41dbb01780ad85c1a8a2d98b7a24008245fc67b3c97be0a6ea5cb490ad2f140"
	digest := func(manifest, readme, applied, expected string) string {
		from := directory(t, map[string]string{"a.yaml": manifest, "README.md": readme})
		used, err := Files(t.Context(), component.Component{Content: component.Content{SourceDigest: expected}}, &Set{Source: from}, applied)
		if err != nil {
			return "refused"
		}
		return used.Digest
	}
	used := digest("a", "one", "", "")
	for name, test := range map[string]struct{ got, want string }{
		"a state keeps it":            {digest("a", "one", whole, ""), whole},
		"until the source changes":    {digest("a", "two", whole, ""), used},
		"source_digest accepts it":    {digest("a", "one", whole, whole), whole},
		"also without a state":        {digest("a", "one", "", whole), used},
		"but not for other files":     {digest("b", "one", whole, whole), "refused"},
		"an unused file is no change": {digest("a", "two", used, used), used},
		"a used file is a change":     {digest("b", "one", used, used), "refused"},
	} {
		if test.got != test.want {
			t.Errorf("%s: got %s, want %s", name, test.got, test.want)
		}
	}
}

// sources.md: a source that is at another revision, or has other files, is an error.
func TestExpectedArtifact(t *testing.T) {
	files := source.Files{"a.yaml": "a", "README.md": "counts in a blueprint"}
	digest, err := source.BlueprintDigest(t.Context(), files)
	if err != nil {
		t.Fatal(err)
	}
	app := source.Blueprint{Name: "app", Version: "1.2.3", Digest: digest, Files: files}
	for name, test := range map[string]struct {
		from                   source.Source
		revision, digest, want string
	}{
		"nothing is expected":      {app, "", "", ""},
		"both are as expected":     {app, "1.2.3", digest, ""},
		"another revision":         {app, "1.2.4", "", "blueprint:app is at 1.2.3, but source_revision expects 1.2.4"},
		"other files":              {app, "1.2.3", "sha256:2", "blueprint:app is at " + digest + ", but source_digest expects sha256:2"},
		"a source without any one": {files, "1", "", "files is at no revision, but source_revision expects 1"},
	} {
		c := component.Component{Content: component.Content{SourceRevision: test.revision, SourceDigest: test.digest}}
		_, err := Files(t.Context(), c, &Set{Source: test.from}, "")
		if test.want == "" != (err == nil) || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: the error is %v, want %q", name, err, test.want)
		}
	}
}

func TestChartsOfAKustomizationAreFetched(t *testing.T) {
	folder := t.TempDir()
	if _, err := chartutil.Save(&chart.Chart{Metadata: &chart.Metadata{APIVersion: "v2", Name: "db", Version: "1.0.0"}}, folder); err != nil {
		t.Fatal(err)
	}
	index, err := repo.IndexDirectory(folder, "")
	if err := errors.Join(err, index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600)); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	defer server.Close()
	for _, c := range []component.Component{{}, {Charts: source.Downloader{}}} {
		in := &Set{Source: source.Files{"kustomization.yaml": "helmCharts: [{name: db, version: 1.0.0, repo: '" + server.URL + "'}]"}}
		used, err := Files(t.Context(), c, in, "")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := fs.Stat(used.FS, "charts/db-1.0.0/db/Chart.yaml"); (err == nil) != (c.Charts != nil) {
			t.Errorf("with %v: %v", c.Charts, err)
		}
	}
}
