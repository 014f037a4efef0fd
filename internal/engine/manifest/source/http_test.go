package source

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// zipped is a zip archive; a mode of 0 is that of a regular file.
func zipped(t *testing.T, entries ...zipEntry) []byte {
	t.Helper()
	var out bytes.Buffer
	writer := zip.NewWriter(&out)
	for _, entry := range entries {
		header := &zip.FileHeader{Name: entry.name, Method: zip.Deflate}
		if entry.mode == 0 {
			entry.mode = 0o644
		}
		header.SetMode(entry.mode)
		file, err := writer.CreateHeader(header)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := file.Write([]byte(entry.content)); err != nil {
			t.Fatal(err)
		}
	}
	if err := writer.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

type zipEntry struct {
	name, content string
	mode          fs.FileMode
}

// tarred is a tar archive as [archive] makes it.
func tarred(t *testing.T, entries ...tar.Header) []byte {
	t.Helper()
	content, err := os.ReadFile(archive(t, entries...))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// served gives a content for every request.
func served(t *testing.T, content []byte) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(content) }))
	t.Cleanup(server.Close)
	return server.URL
}

func TestHTTP(t *testing.T) {
	for name, test := range map[string]struct {
		content []byte
		path    string
		want    map[string]string
	}{
		"a tar archive": {tarred(t, tar.Header{Name: "app/a.yaml", Linkname: "a"}, tar.Header{Name: "b.yaml", Linkname: "b"}),
			"/x.tar.gz", map[string]string{"app/a.yaml": "a", "b.yaml": "b"}},
		"a zip archive": {zipped(t, zipEntry{name: "app/"}, zipEntry{name: "app/a.yaml", content: "a"},
			zipEntry{name: "l", content: "app/a.yaml", mode: fs.ModeSymlink | 0o777}), "/x.zip", map[string]string{"app/a.yaml": "a", "l": "a"}},
		"a file":                {[]byte("kind: X"), "/install.yaml?x=y", map[string]string{"install.yaml": "kind: X"}},
		"a file without a name": {[]byte("kind: X"), "/", map[string]string{"manifests.yaml": "kind: X"}},
	} {
		t.Run(name, func(t *testing.T) {
			address := served(t, test.content) + test.path
			artifact, err := HTTP{URL: address, Digest: digestOf(test.content)}.Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, read(t, artifact)); diff != "" || artifact.URL != address || artifact.Revision != digestOf(test.content) {
				t.Errorf("the artifact is %+v: %s", artifact, diff)
			}
		})
	}
}

// Each failure names the URL and the cause.
func TestHTTPFailures(t *testing.T) {
	content := []byte("kind: X")
	guarded := httptest.NewServer(asksForPassword(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(content) })))
	t.Cleanup(guarded.Close)
	encrypted := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(content) }))
	t.Cleanup(encrypted.Close)
	broken := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "100")
		_, _ = w.Write(content)
	}))
	t.Cleanup(broken.Close)
	large := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", fmt.Sprint(maxArchive+1))
	}))
	t.Cleanup(large.Close)
	for name, test := range map[string]struct {
		source HTTP
		want   string
	}{
		"another content": {HTTP{URL: served(t, []byte("other")), Digest: digestOf(content)},
			"the file has changed: expected digest " + digestOf(content) + ", got " + digestOf([]byte("other")) +
				". To use the new file, set digest to " + digestOf([]byte("other"))},
		"without a password": {HTTP{URL: guarded.URL, Digest: digestOf(content)}, "401 Unauthorized"},
		"with a wrong password": {HTTP{URL: guarded.URL, Digest: digestOf(content),
			Access: Downloader{Registries: Registries{{URL: guarded.URL, Username: "me", Password: "wrong-one"}}}}, "401 Unauthorized"},
		"an unknown authority":       {HTTP{URL: encrypted.URL, Digest: digestOf(content)}, "unknown authority"},
		"a download that breaks off": {HTTP{URL: broken.URL, Digest: digestOf(content)}, "ended after 7 bytes"},
		"a large one":                {HTTP{URL: large.URL, Digest: digestOf(content)}, "larger than 256 MiB"},
		"nobody there":               {HTTP{URL: "http://127.0.0.1:1", Digest: digestOf(content)}, "refused"},
		"no answer":                  {HTTP{URL: silence(t), Digest: digestOf(content)}, "deadline exceeded"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			_, err := test.source.Load(ctx)
			if err == nil || !strings.Contains(err.Error(), test.want) || !strings.Contains(err.Error(), test.source.URL) ||
				strings.Contains(err.Error(), "wrong-one") {
				t.Errorf("the error is %v, want %q", err, test.want)
			}
		})
	}
}

// sources.md: nothing in an archive reaches outside, and none grows without end.
func TestHostileArchives(t *testing.T) {
	many := make([]zipEntry, maxFiles+1)
	for i := range many {
		many[i] = zipEntry{name: fmt.Sprintf("%d", i)}
	}
	bomb := strings.Repeat("0", maxBytes/2+1)
	var zeros bytes.Buffer
	compressed := gzip.NewWriter(&zeros)
	packed := tar.NewWriter(compressed)
	_ = packed.WriteHeader(&tar.Header{Name: "a", Size: maxArchive + 1, Mode: 0o644})
	_, _ = packed.Close(), compressed.Close()
	var headers bytes.Buffer
	compressed = gzip.NewWriter(&headers)
	packed = tar.NewWriter(compressed)
	for range maxHeaders>>20 + 1 {
		_ = packed.WriteHeader(&tar.Header{Typeflag: tar.TypeXGlobalHeader, PAXRecords: map[string]string{"comment": strings.Repeat("0", 1<<20-100)}})
	}
	_ = packed.WriteHeader(&tar.Header{Name: "a", Mode: 0o644})
	_, _ = packed.Close(), compressed.Close()
	whole := zipped(t, zipEntry{name: "a", content: "a"})
	link := func(name, to string) zipEntry { return zipEntry{name: name, content: to, mode: fs.ModeSymlink | 0o777} }
	for name, test := range map[string]struct {
		content []byte
		want    string
	}{
		"zip: a path above":              {zipped(t, zipEntry{name: "../x"}), "is a path outside the archive"},
		"zip: a path above, inside":      {zipped(t, zipEntry{name: "a/../../x"}), "is a path outside the archive"},
		"zip: a path with backslashes":   {zipped(t, zipEntry{name: `a\..\..\x`}), "is a path outside the archive"},
		"zip: an absolute path":          {zipped(t, zipEntry{name: "/etc/x"}), "is a path outside the archive"},
		"zip: a path with a drive":       {zipped(t, zipEntry{name: `c:\x`}), "is a path outside the archive"},
		"zip: a link above":              {zipped(t, link("l", "../x")), ", which is outside the archive"},
		"zip: an absolute link":          {zipped(t, link("l", "/etc/passwd")), ", which is outside the archive"},
		"zip: a link to its own folder":  {zipped(t, zipEntry{name: "d/x"}, link("d/l", "../d")), "points back to itself"},
		"zip: links in a circle":         {zipped(t, link("l", "m"), link("m", "l")), "points back to itself"},
		"zip: folders with each other":   {zipped(t, link("a/b", "../b"), link("b/a", "../a")), "points back to itself"},
		"zip: a device":                  {zipped(t, zipEntry{name: "null", mode: fs.ModeDevice | 0o666}), "is not a regular file"},
		"zip: a pipe":                    {zipped(t, zipEntry{name: "pipe", mode: fs.ModeNamedPipe | 0o666}), "is not a regular file"},
		"zip: a socket":                  {zipped(t, zipEntry{name: "socket", mode: fs.ModeSocket | 0o666}), "is not a regular file"},
		"zip: names that differ by case": {zipped(t, zipEntry{name: "A.yaml"}, zipEntry{name: "a.yaml"}), "only by case"},
		"zip: a file that is a folder":   {zipped(t, zipEntry{name: "a"}, zipEntry{name: "a/b"}), "both a file and a folder"},
		"zip: control characters":        {zipped(t, zipEntry{name: "a\x01b"}), "control characters"},
		"zip: too many files":            {zipped(t, many...), "more than 20000 files"},
		"zip: a bomb":                    {zipped(t, zipEntry{name: "a", content: bomb}, zipEntry{name: "b", content: bomb}), "more than 64 MiB"},
		"zip: links that go on and on":   {zipped(t, chained(9000)...), "through more than 40 others"},
		"zip: links that multiply":       {zipped(t, zipEntry{name: "a", content: bomb}, link("l", "a"), link("m", "a")), "more than 64 MiB"},
		"zip: cut in half":               {whole[:len(whole)/2], "cannot be unpacked"},
		"zip: a wrong checksum": {bytes.Replace(zipped(t, zipEntry{name: "a", content: "a"}), []byte{0x43, 0xbe, 0xb7, 0xe8},
			[]byte{0, 0, 0, 0}, -1), "cannot be unpacked"},
		"zip: empty":                     {zipped(t), "the archive is empty"},
		"tar: a bomb":                    {zeros.Bytes(), "more than 256 MiB"},
		"tar: names that differ by case": {tarred(t, tar.Header{Name: "A", Linkname: "x"}, tar.Header{Name: "a", Linkname: "x"}), "only by case"},
		"tar: a device":                  {tarred(t, tar.Header{Name: "null", Typeflag: tar.TypeBlock}), "is not a regular file"},
		"tar: cut in half":               {tarred(t, tar.Header{Name: "a", Linkname: "x"})[:30], "cannot be unpacked"},
		"tar: empty":                     {tarred(t), "the archive is empty"},
		"tar: an endless name":           {tarred(t, tar.Header{Name: strings.Repeat("a/", 20_000) + "a", Linkname: "x"}), "has 40001 bytes"},
		"tar: nothing but headers":       {headers.Bytes(), "more than 64 MiB"},
		"gzip: no tar inside":            {gzipped(t, "hello"), "cannot be unpacked"},
	} {
		t.Run(name, func(t *testing.T) {
			err := loadAll(t, HTTP{URL: served(t, test.content) + "/x", Digest: digestOf(test.content)})
			wantError(t, err, test.want)
		})
	}
}

func gzipped(t *testing.T, text string) []byte {
	t.Helper()
	var out bytes.Buffer
	writer := gzip.NewWriter(&out)
	if _, err := writer.Write([]byte(text)); err != nil {
		t.Fatal(err)
	}
	if err := writer.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// chained are folders, each with a link to the next one.
func chained(folders int) []zipEntry {
	var entries []zipEntry
	for i := range folders {
		entries = append(entries, zipEntry{name: fmt.Sprintf("%d/l", i), content: fmt.Sprintf("../%d", i+1), mode: fs.ModeSymlink | 0o777})
	}
	return append(entries, zipEntry{name: fmt.Sprintf("%d/x", folders), content: "x"})
}

func TestDownloadWithoutLengthHasALimit(t *testing.T) {
	_, err := Downloader{}.fetch(t.Context(), served(t, make([]byte, 2<<20)), "", 1<<20)
	wantError(t, err, "larger than 1 MiB")
}
