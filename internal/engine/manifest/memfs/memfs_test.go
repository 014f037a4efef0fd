package memfs

import (
	"errors"
	"io/fs"
	"testing"
	"testing/fstest"
)

func wantContent(t *testing.T, files fs.FS, name, want string) {
	t.Helper()
	if got, err := fs.ReadFile(files, name); err != nil || string(got) != want {
		t.Errorf("%s contains %q, want %q (error: %v)", name, got, want, err)
	}
}

func TestFilesAndEmptyFolders(t *testing.T) {
	files := New(map[string][]byte{"b": []byte("1"), "a/b/c": []byte("2"), "a.yaml": nil}, "a", "empty/inner", ".")
	if err := fstest.TestFS(files, "b", "a/b/c", "a.yaml", "empty/inner"); err != nil {
		t.Error(err)
	}
	wantContent(t, files, "a/b/c", "2")
	for name, want := range map[string]error{"c": fs.ErrNotExist, "b/c": fs.ErrNotExist, "a/a": fs.ErrNotExist, "../b": fs.ErrInvalid} {
		if _, err := files.Open(name); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", name, err, want)
		}
	}
}

// The output of the template config.tpl can lie beside a folder config.
func TestAFileWithThePathOfAFolder(t *testing.T) {
	files := New(map[string][]byte{"config": []byte("file"), "config/a": []byte("inner")})
	wantContent(t, files, "config", "file")
	wantContent(t, files, "config/a", "inner")
}

func TestProblemsOnlyConcernTheirFiles(t *testing.T) {
	refused, unreadable, large := errors.New("refused"), errors.New("unreadable"), errors.New("large")
	files := &FS{Root: Tree(map[string]Node{
		"link": Refused(refused), "bad": File(nil).Unreadable(unreadable), "large": File([]byte("123")), "good": File([]byte("1")),
	})}
	files.CheckSize = func(_ string, size int64) error {
		if size > 2 {
			return large
		}
		return nil
	}
	for name, want := range map[string]error{"link": refused, "link/below": refused, "bad": unreadable, "large": large, "good": nil} {
		if _, err := Borrow(files, name); !errors.Is(err, want) {
			t.Errorf("borrowing %s: got %v, want %v", name, err, want)
		}
		if _, err := fs.ReadFile(files, name); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", name, err, want)
		}
	}
	if entries, err := fs.ReadDir(files, "."); err != nil || len(entries) != 4 {
		t.Errorf("the entries are %v (error: %v)", entries, err)
	}
}

func TestOverlay(t *testing.T) {
	under := New(map[string][]byte{"a/secret": []byte("encrypted"), "a/plain": []byte("plain")}, "empty")
	files := Overlay(under, map[string][]byte{"a/secret": []byte("clear")})
	if err := fstest.TestFS(files, "a/secret", "a/plain", "empty"); err != nil {
		t.Error(err)
	}
	wantContent(t, files, "a/secret", "clear")
	wantContent(t, files, "a/plain", "plain")
	wantContent(t, under, "a/secret", "encrypted")
}

func TestBorrow(t *testing.T) {
	text := []byte("one, two")
	files, err := fs.Sub(New(map[string][]byte{"chart/a": text[:3]}), "chart")
	if err != nil {
		t.Fatal(err)
	}
	if lent, err := Borrow(files, "a"); err != nil || &lent[0] != &text[0] || cap(lent) != 3 {
		t.Errorf("got %q (error: %v), want the same bytes without room to append", lent, err)
	}
	if _, err := Borrow(files, "."); err == nil {
		t.Error("a folder has a content")
	}
	if read, err := Borrow(fstest.MapFS{"a": {Data: text}}, "a"); err != nil || string(read) != string(text) {
		t.Errorf("another file system gives %q (error: %v)", read, err)
	}
}
