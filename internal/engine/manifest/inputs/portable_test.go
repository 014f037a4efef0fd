package inputs

import (
	"io/fs"
	"maps"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func filesOf(t *testing.T, from source.Source, applied, expected string) *source.Artifact {
	t.Helper()
	used, err := Files(t.Context(), component.Component{Content: component.Content{SourceDigest: expected}}, &Set{Source: from}, applied)
	if err != nil {
		t.Fatal(err)
	}
	return used
}

func TestWhichLineEndsCount(t *testing.T) {
	const config = ".component-config.yaml"
	type files = map[string]string
	for title, test := range map[string]struct{ parsed, verbatim files }{
		"plain manifests": {parsed: files{"a.yaml": "data: readFile", "more/b.JSON": ""}},
		"a chart": {
			parsed: files{
				"Chart.yaml": "", "values.yaml": "", "templates/app.yaml": `{{ .Files.Get "app.yaml" }}{{ .Files.Get "crds/b.yaml" }}`, "crds/a.yaml": "",
				".helmignore": "", "Chart.lock": "", "charts/db/Chart.yaml": "", "charts/db/templates/_names.tpl": "",
			},
			verbatim: files{"app.yaml": "", "crds/b.yaml": "", "files/run.sh": ""},
		},
		"a chart that may read any file": {
			parsed: files{"Chart.yaml": "", "templates/a.yaml": `{{ .Files.Glob "crds/*" }}`}, verbatim: files{"crds/a.yaml": ""},
		},
		"a kustomization": {
			parsed: files{
				"Kustomization": "{resources: [base, app.yaml], patches: [{path: patch.yaml}]}", "app.yaml": "", "patch.yaml": "",
				"base/kustomization.yaml": "configMapGenerator: [{files: [key=app.yaml, run.sh]}]",
			},
			verbatim: files{"base/app.yaml": "", "base/run.sh": ""},
		},
		"a generator with its own settings": {verbatim: files{"kustomization.yaml": "generators: [g.yaml]", "g.yaml": "", "a.yaml": ""}},
		"templates": {
			parsed: files{
				config: "templateSuffix: .tpl", ".component-ignore": "", "_names.tpl": "", "a.yaml.tpl": `{{ readFile "files/a.yaml" }}`, "a.yaml": "",
				"kustomization.yaml.tpl": "configMapGenerator: [{files: [b.yaml]}]",
			},
			verbatim: files{"files/a.yaml": "", "b.yaml.tpl": "", "run.sh": ""},
		},
		"templates that may read any file": {verbatim: files{config: "", "a.yaml": "{{ readFile .name }}", "b.yaml": ""}},
	} {
		t.Run(title, func(t *testing.T) {
			unix := files{}
			for _, part := range []files{test.parsed, test.verbatim} {
				for name, text := range part {
					unix[name] = text + "\n"
				}
			}
			digest := filesOf(t, directory(t, unix), "", "").Digest
			for name := range unix {
				windows := maps.Clone(unix)
				windows[name] = strings.ReplaceAll(unix[name], "\n", "\r\n")
				used := filesOf(t, directory(t, windows), digest, "")
				want := unix[name]
				_, counts := test.verbatim[name]
				if counts {
					want = windows[name]
				}
				if got, err := fs.ReadFile(used.FS, name); err != nil || string(got) != want || (used.Digest != digest) != counts {
					t.Errorf("%s: got %q (%v), want %q. The digest has changed: %t", name, got, err, want, used.Digest != digest)
				}
			}
		})
	}
}

func TestLineEndsOfFilesInTheConfiguration(t *testing.T) {
	unix := filesOf(t, source.Files{"a.yaml": "a\n", ".hidden": "counts"}, "", "").Digest
	if windows := filesOf(t, source.Files{"a.yaml": "a\r\n", ".hidden": "counts"}, unix, "").Digest; windows != unix {
		t.Errorf("got %s, want %s", windows, unix)
	}
}

func TestFilesOfOperatingSystems(t *testing.T) {
	files := map[string]string{"Chart.yaml": "", "templates/a.yaml": `{{ .Files.Get "skel/desktop.ini" }}`, "skel/desktop.ini": ""}
	clean := filesOf(t, directory(t, files), "", "").Digest
	maps.Copy(files, map[string]string{".DS_Store": "", "._values.yaml": "", "templates/Thumbs.db": "", "files/Desktop.ini": ""})
	used := filesOf(t, directory(t, files), clean, clean)
	if names, _ := fs.Glob(used.FS, "*/*"); used.Digest != clean || strings.Join(names, " ") != "skel/desktop.ini templates/a.yaml" {
		t.Errorf("got %s with %s, want %s", used.Digest, names, clean)
	}
}

// The digests are those that earlier versions have stored. They counted all bytes of all files of a chart.
func TestStoredDigestsOfCheckoutsStayValid(t *testing.T) {
	const (
		unix    = "sha256:9ac190b1960c829020f21daa3c9e58581f67009b7fefb47da406863464170f36"
		windows = "sha256:38ff886bc30b26d59146f62cb68c640a884a56a992b9e7a337b363104169da1e"
	)
	checkout := func(text string) source.Directory {
		return directory(t, map[string]string{"Chart.yaml": "name: a\r\n", "templates/a.yaml": text, ".DS_Store": "x"})
	}
	clean := directory(t, map[string]string{"Chart.yaml": "name: a\n", "templates/a.yaml": "\ufeffa\n"})
	same := checkout("\ufeffa\r\n")
	for title, test := range map[string]struct{ got, want string }{
		"a source with LF keeps its digest":    {filesOf(t, clean, "", "").Digest, unix},
		"another checkout gets the same":       {filesOf(t, same, unix, unix).Digest, unix},
		"a state keeps the former digest":      {filesOf(t, same, windows, windows).Digest, windows},
		"source_digest accepts it at a create": {filesOf(t, same, "", windows).Digest, unix},
		"a change ends that":                   {filesOf(t, checkout("b\r\n"), windows, "").Digest, filesOf(t, checkout("b\n"), "", "").Digest},
	} {
		if test.got != test.want {
			t.Errorf("%s: got %s, want %s", title, test.got, test.want)
		}
	}
	// A template may have put the file into an object, which must not change with the provider.
	if _, err := fs.Stat(filesOf(t, same, windows, "").FS, ".DS_Store"); err != nil {
		t.Errorf("the former digest stands for other files: %v", err)
	}
}
