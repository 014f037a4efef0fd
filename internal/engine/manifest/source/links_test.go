package source

import (
	"archive/tar"
	"bytes"
	"io/fs"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A repository may have links that nobody needs, and folders that are links.
func TestLinksOfAnArchive(t *testing.T) {
	link := func(name, to string) zipEntry { return zipEntry{name: name, content: to, mode: fs.ModeSymlink | 0o777} }
	content := zipped(t, zipEntry{name: "base/a.yaml", content: "a"}, zipEntry{name: "base/more/b.yaml", content: "b"},
		link("base/c.yaml", "more/b.yaml"), link("prod", "base"), link("test/base", "../prod"), link("through.yaml", "test/base/more/b.yaml"), link("gone", "not/here"))
	artifact, err := HTTP{URL: served(t, content) + "/x.zip", Digest: digestOf(content)}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"through.yaml": "b", "gone": "not/here"}
	for _, folder := range []string{"base", "prod", "test/base"} {
		want[folder+"/a.yaml"], want[folder+"/c.yaml"], want[folder+"/more/b.yaml"] = "a", "b", "b"
	}
	if diff := cmp.Diff(want, read(t, artifact)); diff != "" {
		t.Error(diff)
	}
}

func TestEntriesOfAnArchiveThatLeaveNoFile(t *testing.T) {
	content := tarred(t,
		tar.Header{Typeflag: tar.TypeXGlobalHeader, Name: "pax_global_header", PAXRecords: map[string]string{"comment": "a commit"}},
		tar.Header{Name: "a.yaml", Linkname: "replaced by the link"},
		tar.Header{Name: "b.yaml", Linkname: "b"},
		tar.Header{Typeflag: tar.TypeSymlink, Name: "a.yaml", Linkname: "b.yaml"})
	files, err := unpack(t.Context(), bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]string{"a.yaml": "b", "b.yaml": "b"}, read(t, &Artifact{FS: treeOf(files)})); diff != "" {
		t.Error(diff)
	}
}
