package source

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// archive packs entries in order. Without a type they are regular files, whose
// content is in Linkname to keep the tables short.
func archive(t testing.TB, entries ...tar.Header) string {
	t.Helper()
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	packed := tar.NewWriter(zipped)
	for _, header := range entries {
		content := ""
		if header.Typeflag == 0 {
			header.Typeflag, content, header.Linkname = tar.TypeReg, header.Linkname, ""
		}
		if header.Typeflag != tar.TypeXGlobalHeader {
			header.Size, header.Mode = int64(len(content)), 0o644
		}
		if err := packed.WriteHeader(&header); err != nil {
			t.Fatal(err)
		}
		if _, err := packed.Write([]byte(content)); err != nil {
			t.Fatal(err)
		}
	}
	for _, closer := range []interface{ Close() error }{packed, zipped} {
		if err := closer.Close(); err != nil {
			t.Fatal(err)
		}
	}
	name := filepath.Join(t.TempDir(), "chart.tgz")
	if err := os.WriteFile(name, out.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	return name
}

const chartYAML = "apiVersion: v2\nname: app\nversion: 1.2.3\n"

func TestHelmChart(t *testing.T) {
	folder := write(t, map[string]string{"Chart.yaml": chartYAML, "templates/a.yaml": "a", ".helmignore": "*.md\n", "x.md": ""})
	packed := archive(t,
		tar.Header{Name: "app/", Typeflag: tar.TypeDir},
		tar.Header{Name: "app/Chart.yaml", Linkname: chartYAML},
		tar.Header{Name: "./app/templates/a.yaml", Linkname: "a"},
		tar.Header{Name: `app\templates\b.yaml`, Linkname: "b"},
		tar.Header{Name: "app/.helmignore", Linkname: "*.md\n"},
		tar.Header{Name: "app/docs/x.md", Linkname: "x"},
		tar.Header{Name: "app/x.md", Linkname: "docs/x.md", Typeflag: tar.TypeSymlink},
		tar.Header{Name: "app/y.md", Linkname: "app/x.md", Typeflag: tar.TypeLink},
	)
	tests := map[string]struct {
		path string
		want map[string]string
	}{
		"a directory": {folder, map[string]string{
			"Chart.yaml": chartYAML, "templates/a.yaml": "a", ".helmignore": "*.md\n", "x.md": "",
		}},
		"an archive, whose rules of ignored files were applied when it was packed": {packed, map[string]string{
			"Chart.yaml": chartYAML, "templates/a.yaml": "a", "templates/b.yaml": "b", "docs/x.md": "x", "x.md": "x", "y.md": "x",
		}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			artifact, err := HelmChart{Path: test.path}.Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, read(t, artifact)); diff != "" {
				t.Errorf("contents (-want +got):\n%s", diff)
			}
			if !artifact.Chart || artifact.Revision != "1.2.3" || artifact.URL != "chart "+filepath.ToSlash(test.path) {
				t.Errorf("unexpected artifact: %+v", artifact)
			}
		})
	}
}

func TestHelmChartRefusals(t *testing.T) {
	chart := tar.Header{Name: "app/Chart.yaml", Linkname: chartYAML}
	plain := filepath.Join(write(t, map[string]string{"values.yaml": "a: 1\n"}), "values.yaml")
	tests := map[string]struct {
		path string
		want string
	}{
		"an empty path":             {"", "path of the chart is empty"},
		"a path that is not":        {"/nowhere/chart.tgz", `chart "/nowhere/chart.tgz" does not exist`},
		"a directory without chart": {write(t, map[string]string{"a.yaml": ""}), "it has no Chart.yaml"},
		"a broken Chart.yaml":       {write(t, map[string]string{"Chart.yaml": "a: ["}), "Chart.yaml"},
		"a file that is no archive": {plain, "is not a gzipped tar archive"},
		"an archive without chart":  {archive(t, tar.Header{Name: "app/x", Linkname: "x"}), "it has no Chart.yaml"},
		"files beside the folder":   {archive(t, chart, tar.Header{Name: "x", Linkname: "x"}), `"x" is outside the chart's folder`},
		"two folders":               {archive(t, chart, tar.Header{Name: "b/x", Linkname: "x"}), "several top-level folders"},
		"a path above": {archive(t, chart, tar.Header{Name: "app/../../x", Linkname: "x"}),
			`"app/../../x" in the archive is a path outside`},
		"a path above, with backslash": {archive(t, chart, tar.Header{Name: `app\..\..\x`, Linkname: "x"}), "is a path outside the archive"},
		"an absolute path":             {archive(t, chart, tar.Header{Name: "/etc/x", Linkname: "x"}), `"/etc/x" in the archive is a path outside`},
		"a path with a drive":          {archive(t, chart, tar.Header{Name: "c:/x", Linkname: "x"}), "is a path outside the archive"},
		"a link above": {archive(t, chart, tar.Header{Name: "app/l", Linkname: "../../x", Typeflag: tar.TypeSymlink}),
			", which is outside the archive"},
		"an absolute link": {archive(t, chart, tar.Header{Name: "app/l", Linkname: "/etc/passwd", Typeflag: tar.TypeSymlink}),
			", which is outside the archive"},
		"a hard link above": {archive(t, chart, tar.Header{Name: "app/l", Linkname: "../x", Typeflag: tar.TypeLink}),
			", which is outside the archive"},
		"links in a circle": {archive(t, chart,
			tar.Header{Name: "app/l", Linkname: "m", Typeflag: tar.TypeSymlink},
			tar.Header{Name: "app/m", Linkname: "l", Typeflag: tar.TypeSymlink}), "points back to itself"},
		"a device": {archive(t, chart, tar.Header{Name: "app/null", Typeflag: tar.TypeChar}),
			`"app/null" in the archive is not a regular file`},
		"a pipe": {archive(t, chart, tar.Header{Name: "app/pipe", Typeflag: tar.TypeFifo}), "is not a regular file"},
		"a file that is folder": {archive(t, chart, tar.Header{Name: "app/a", Linkname: "x"}, tar.Header{Name: "app/a/b", Linkname: "x"}),
			"both a file and a folder"},
		"the root as a file":     {archive(t, chart, tar.Header{Name: "./", Linkname: "x", Typeflag: tar.TypeSymlink}), "is not a file name"},
		"an archive cut in half": {half(t, archive(t, chart)), "the archive cannot be unpacked"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			err := loadAll(t, HelmChart{Path: test.path})
			wantError(t, err, test.want)
		})
	}
}

func half(t *testing.T, name string) string {
	t.Helper()
	info, err := os.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(name, info.Size()/2); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestArchiveLimits(t *testing.T) {
	bomb := archive(t, tar.Header{Name: "app/Chart.yaml", Linkname: chartYAML}, tar.Header{
		Name: "app/zeros", Linkname: strings.Repeat("\x00", maxBytes+1),
	})
	if info, err := os.Stat(bomb); err != nil || info.Size() > 1<<20 {
		t.Fatalf("the archive is no bomb: %v, %v", info.Size(), err)
	}
	err := loadAll(t, HelmChart{Path: bomb})
	wantError(t, err, "more than 64 MiB")

	// Each folder has two links to the next one.
	many := []tar.Header{{Name: "20/x"}}
	for i := range 40 {
		many = append(many, tar.Header{Name: fmt.Sprintf("%d/%d", i/2, i%2), Linkname: fmt.Sprintf("../%d", i/2+1), Typeflag: tar.TypeSymlink})
	}
	wantError(t, loadAll(t, HelmChart{Path: archive(t, many...)}), "more than 200000 files")
}

func FuzzUnpack(f *testing.F) {
	for _, entries := range [][]tar.Header{
		{{Name: "app/Chart.yaml", Linkname: chartYAML}},
		{{Name: "../x", Linkname: "x"}, {Name: "a", Linkname: "b", Typeflag: tar.TypeSymlink}},
	} {
		content, err := os.ReadFile(archive(f, entries...))
		if err != nil {
			f.Fatal(err)
		}
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content []byte) {
		files, err := unpack(t.Context(), bytes.NewReader(content))
		if err != nil {
			return
		}
		for name := range files {
			if strings.HasPrefix(name, "/") || strings.Contains("/"+name+"/", "/../") {
				t.Errorf("unpacked to %q", name)
			}
		}
		treeOf(files)
	})
}

// TestMultipliedMetadata: the aliases of a Chart.yaml do not fill the memory.
func TestMultipliedMetadata(t *testing.T) {
	text := "apiVersion: v2\nname: c\nversion: 1.0.0\nannotations:\n  a: &a " + strings.Repeat("x", 1<<20) + "\n  b: [" +
		strings.Repeat("*a, ", 10_000) + "]\n"
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "Chart.yaml"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	wantError(t, loadAll(t, HelmChart{Path: folder}), "Chart.yaml", "aliases")
	_, err := complete(t.Context(), Directory{folder}, ".", Downloader{})
	wantError(t, err, "Chart.yaml", "aliases")
}

// A chart in a git repository may have links to other files of it. The error says how to
// use the chart, and that works. A link to anything else of the machine leads nowhere.
func TestLinksOutOfAChart(t *testing.T) {
	repository := write(t, map[string]string{
		".git/HEAD": "", "charts/app/Chart.yaml": chartYAML, "charts/app/crds/a.yaml": "-> ../../../apis/a.yaml", "apis/a.yaml": "a",
	})
	err := loadAll(t, HelmChart{Path: filepath.Join(repository, "charts", "app")})
	advice := "crds/a.yaml: the symbolic link points outside the directory. Copy the file, or use the directory that contains both: " +
		`source = { directory = "` + filepath.ToSlash(repository) + `" } and path = "charts/app"`
	if err == nil || !strings.Contains(err.Error(), advice) {
		t.Errorf("it says %v", err)
	}
	artifact, err := Directory{Path: repository}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if got := read(t, artifact)["charts/app/crds/a.yaml"]; got != "a" {
		t.Errorf("the link gives %q", got)
	}

	outside := write(t, map[string]string{"secret": "x"})
	chart := write(t, map[string]string{".git/HEAD": "", "Chart.yaml": chartYAML, "a.yaml": "-> " + filepath.Join(outside, "secret")})
	if err := loadAll(t, HelmChart{Path: chart}); err == nil || strings.Contains(err.Error(), "source = {") {
		t.Errorf("it says %v", err)
	}
}

func TestTheLimitsOfAnEntry(t *testing.T) {
	for name, c := range map[string]struct {
		entry         string
		before, count int
		want          string
	}{
		"the longest name":   {entry: strings.Repeat("a", maxName)},
		"one byte more":      {entry: strings.Repeat("a", maxName+1), want: "can have at most"},
		"the last entry":     {entry: "a", count: maxEntries - 1},
		"one entry more":     {entry: "a", count: maxEntries, want: "more than 200000 files"},
		"the last byte":      {entry: "a", before: maxArchive - 1},
		"one byte beyond it": {entry: "a", before: maxArchive, want: "more than 256 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			u := newUnpacker("the archive")
			u.size = int64(c.before)
			u.count = c.count
			u.tar = tar.NewReader(strings.NewReader(""))
			wantOutcome(t, u.addTarEntry(&tar.Header{Name: c.entry, Typeflag: tar.TypeReg, Size: 1}), c.want)
		})
	}
}

func TestTheLastEntryOfANameWins(t *testing.T) {
	file := tar.Header{Name: "a", Linkname: "file"}
	link := tar.Header{Name: "a", Linkname: "b", Typeflag: tar.TypeSymlink}
	for want, entries := range map[string][]tar.Header{"file": {link, file}, "target": {file, link}} {
		files, err := unpack(t.Context(), bytes.NewReader(tarred(t, append(entries, tar.Header{Name: "b", Linkname: "target"})...)))
		if got, _ := files["a"].Content(); string(got) != want || err != nil {
			t.Errorf("got %q, want %q: %v", got, want, err)
		}
	}
}

func TestWhichArchivesHelmHasPackaged(t *testing.T) {
	_, byHelm := packaged(t, page("1.0.0"))
	if byTar := tarred(t, tar.Header{Name: "page/Chart.yaml"}); !isHelmPackage(byHelm) || isHelmPackage(byTar) {
		t.Errorf("got %t for Helm, and %t for tar", isHelmPackage(byHelm), isHelmPackage(byTar))
	}
}
