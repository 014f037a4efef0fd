package source

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPathsInTheHomeDirectory(t *testing.T) {
	_, packed := packaged(t, library("1.0.0"))
	home := write(t, map[string]string{
		"me/web/a.yaml": "home", "me/both/a.yaml": "home", "me/lib.tgz": string(packed),
		"me/app/Chart.yaml": dependent("file://../../lib", "1.0.0")["Chart.yaml"], "me/app/a.yaml": "home",
		"lib/Chart.yaml": library("1.0.0")["Chart.yaml"],
	}) + "/me"
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	t.Chdir(write(t, map[string]string{"~/both/a.yaml": "here", "~web/a.yaml": "here"}))
	for name, c := range map[string]struct {
		from               Source
		url, file, content string
	}{
		"a directory":                 {Directory{Path: "~/web"}, "directory:~/web", "a.yaml", "home"},
		"a single file":               {Directory{Path: "~/web/a.yaml"}, "directory:~/web/a.yaml", "a.yaml", "home"},
		"a chart":                     {HelmChart{Path: "~/app"}, "chart ~/app", "a.yaml", "home"},
		"a packaged chart":            {HelmChart{Path: "~/lib.tgz"}, "chart ~/lib.tgz", "templates/lib.yaml", "# version 1.0.0"},
		"the name of a chart":         {ChartReference{Name: "~/app"}.Source(), "chart ~/app", "a.yaml", "home"},
		"a folder as the repository":  {ChartReference{Repository: "~", Name: "app"}.Source(), "chart ~/app", "a.yaml", "home"},
		"a folder named ~ wins":       {Directory{Path: "~/both"}, "directory:~/both", "a.yaml", "here"},
		"a name that begins with a ~": {Directory{Path: "~web"}, "directory:~web", "a.yaml", "here"},
	} {
		artifact, err := c.from.Load(t.Context())
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if diff := cmp.Diff([]string{c.url, c.content}, []string{artifact.URL, read(t, artifact)[c.file]}); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
	if files, err := (Directory{Path: "~/web"}).Texts(t.Context()); err != nil || files["a.yaml"] != "home" {
		t.Errorf("a blueprint has %v (%v)", files, err)
	}
	if _, err := complete(t.Context(), HelmChart{Path: "~/app"}, ".", Downloader{}); err != nil {
		t.Errorf("a dependency above the home directory: %v", err)
	}
	wantError(t, loadAll(t, ChartReference{Name: "~/typo"}.Source()), `chart "~/typo" does not exist`)
}

func TestTheHomeDirectoryItself(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	if got := LocalPath("~"); got != home {
		t.Errorf("got %q", got)
	}
}
