package testcorpus

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// outcome is a test that notes how it ends.
type outcome struct {
	testing.TB
	ended chan string
}

func (o outcome) end(how string) {
	o.ended <- how
	runtime.Goexit()
}

func (o outcome) Skipf(string, ...any) { o.end("skipped") }
func (o outcome) Fatal(...any)         { o.end("failed") }

func TestOnlyAnAbsentDataSetSkipsAStrictRun(t *testing.T) {
	for name, c := range map[string]struct{ folder, chosen, want string }{
		"a clone has no data":                  {want: "skipped"},
		"only another data set is present":     {folder: "shared/versions", want: "skipped"},
		"the data is beside the repository":    {folder: "shared/corpus", want: "shared/corpus"},
		"make corpus has fetched the data":     {folder: "clone/bin/.data/corpus", want: "bin/.data/corpus"},
		"the variable names a folder":          {folder: "mine", chosen: "../mine", want: "mine"},
		"the folder of the variable is absent": {folder: "shared/corpus", chosen: "../mine", want: "failed"},
	} {
		t.Run(name, func(t *testing.T) {
			parent := t.TempDir()
			for _, folder := range []string{"clone", c.folder} {
				must(t, os.MkdirAll(filepath.Join(parent, folder), 0o700))
			}
			must(t, os.WriteFile(filepath.Join(parent, "clone", "go.mod"), nil, 0o600))
			t.Chdir(filepath.Join(parent, "clone"))
			t.Setenv("COMPONENT_TEST_STRICT", "1")
			t.Setenv(corpus.variable, c.chosen)
			o := outcome{t, make(chan string, 1)}
			go func() { o.ended <- filepath.ToSlash(Folder(o)) }()
			if got := <-o.ended; !strings.HasSuffix(got, c.want) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
