package migrate_test

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/migrate"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

var update = flag.Bool("update", false, "write the expected results in testdata")

// files are contents by their paths.
type files map[string]string

func (f files) write(t testing.TB, root string) string {
	t.Helper()
	for name, content := range f {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func (f files) each(change func(string) string) files {
	changed := files{}
	for name, content := range f {
		changed[name] = change(content)
	}
	return changed
}

func read(t testing.TB, root string) files {
	t.Helper()
	all := files{}
	err := filepath.WalkDir(root, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		all[filepath.ToSlash(path[len(root)+1:])] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

var numberedComment = regexp.MustCompile(`(#|//|/\*) \d+\.`)

// convert returns the files after a migration, and its notes. It checks what holds for every migration:
// only Write changes files, numbered comments stay, and a second run changes nothing.
func convert(t testing.TB, before files) (after files, notes string) {
	t.Helper()
	root := before.write(t, t.TempDir())
	result, err := migrate.Directory(root, migrate.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(before, read(t, root)); diff != "" {
		t.Errorf("files have changed before Write:\n%s", diff)
	}
	if err := result.Write(); err != nil {
		t.Fatal(err)
	}
	after = read(t, root)
	for name, content := range before {
		for _, comment := range numberedComment.FindAllString(content, -1) {
			if count := strings.Count(after[name], comment); count != 1 {
				t.Errorf("%s has the comment %s %d times", name, comment, count)
			}
		}
	}
	again, err := migrate.Directory(root, migrate.Options{})
	if err != nil || len(again.Changes) > 0 || again.Unconverted != result.Unconverted {
		t.Errorf("the second run: %+v, %v", again, err)
	}
	for _, note := range result.Notes {
		notes += filepath.ToSlash(strings.TrimPrefix(note.String(), root+string(filepath.Separator))) + "\n"
	}
	return after, notes
}

// samples returns the folders in testdata. Each has the folders before and after, and notes.txt.
func samples(t testing.TB) []string {
	t.Helper()
	folders, err := filepath.Glob("testdata/*/before")
	if err != nil || len(folders) == 0 {
		t.Fatalf("testdata has no samples: %v", err)
	}
	for i, folder := range folders {
		folders[i] = filepath.Dir(folder)
	}
	return folders
}

func TestSamples(t *testing.T) {
	for _, sample := range samples(t) {
		t.Run(filepath.Base(sample), func(t *testing.T) {
			after, notes := convert(t, read(t, filepath.Join(sample, "before")))
			if *update {
				after.write(t, filepath.Join(sample, "after"))
				files{"notes.txt": notes}.write(t, sample)
			}
			if diff := cmp.Diff(read(t, filepath.Join(sample, "after")), after); diff != "" {
				t.Errorf("the files differ (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(read(t, sample)["notes.txt"], notes); diff != "" {
				t.Errorf("the notes differ (-want +got):\n%s", diff)
			}
		})
	}
}

func TestFilesKeepTheirEncoding(t *testing.T) {
	crlf := func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") }
	for name, encode := range map[string]func(string) string{
		"CRLF":         crlf,
		"BOM":          func(text string) string { return "\ufeff" + text },
		"CRLF and BOM": func(text string) string { return "\ufeff" + crlf(text) },
	} {
		for _, sample := range samples(t) {
			t.Run(name+" in "+filepath.Base(sample), func(t *testing.T) {
				after, notes := convert(t, read(t, filepath.Join(sample, "before")).each(encode))
				if diff := cmp.Diff(read(t, filepath.Join(sample, "after")).each(encode), after); diff != "" {
					t.Errorf("the files differ (-want +got):\n%s", diff)
				}
				if diff := cmp.Diff(read(t, sample)["notes.txt"], notes); diff != "" {
					t.Errorf("the notes differ (-want +got):\n%s", diff)
				}
			})
		}
	}
}

func TestWhiteSpaceDoesNotChangeTheResult(t *testing.T) {
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for name, change := range map[string]func(string) string{
		"no final line break": strings.TrimSpace,
		"mixed line endings":  func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") + "\n" },
		"trailing spaces":     strings.NewReplacer("}\n", "} \t\n", "\"\n", "\" \n", "{\n", "{ \n").Replace,
		"no indentation":      func(text string) string { return regexp.MustCompile(`(?m)^[ \t]+`).ReplaceAllString(text, "") },
	} {
		for _, sample := range samples(t) {
			t.Run(name+" in "+filepath.Base(sample), func(t *testing.T) {
				after, _ := convert(t, read(t, filepath.Join(sample, "before")).each(change))
				if diff := cmp.Diff(read(t, filepath.Join(sample, "after")).each(words), after.each(words)); diff != "" {
					t.Errorf("the files differ (-want +got):\n%s", diff)
				}
			})
		}
	}
}

func TestErrors(t *testing.T) {
	release := releaseWith("")
	for name, c := range map[string]struct {
		given files
		links map[string]string
		want  []string
	}{
		"all invalid files are named": {
			given: files{"in/main.tf": release, "in/a.tf": "\na = {", "in/b/b.tf": "a = 1\na = 2\n"},
			want:  []string{"invalid HCL", "a.tf:2,", "b.tf:2,"},
		},
		"UTF-16":             {given: files{"in/main.tf": "\xff\xfea\x00"}, want: []string{"save it as UTF-8"}},
		"no Terraform files": {given: files{"in/a.txt": "", "in/.terraform/main.tf": release}, want: []string{"contains no Terraform files"}},
		"a file":             {given: files{"in": release}, want: []string{"is a file"}},
		"a link that leaves the directory": {
			given: files{"in/a.tf": "", "out.tf": release}, links: map[string]string{"in/main.tf": "../out.tf"},
			want: []string{"outside the directory"},
		},
		"a linked file that only one module changes": {
			given: files{"in/a/main.tf": release, "in/b/helm.tf": `provider "helm" {}`, "in/b/main.tf": `resource "a" "b" {}`},
			links: map[string]string{"in/a/helm.tf": "../b/helm.tf"},
			want:  []string{"replace the links by copies"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			root := c.given.write(t, t.TempDir())
			for link, target := range c.links {
				testneed.Symlink(t, target, filepath.Join(root, link))
			}
			_, err := migrate.Directory(filepath.Join(root, "in"), migrate.Options{})
			for _, want := range c.want {
				if !strings.Contains(fmt.Sprint(err), want) {
					t.Errorf("want an error with %q, got %v", want, err)
				}
			}
		})
	}
}

func TestStacksShareTheirProviders(t *testing.T) {
	root := files{"a/main.tf": releaseWith(""), "b/main.tf": releaseWith(""), "common/helm.tf": `provider "helm" {}`}.write(t, t.TempDir())
	for _, stack := range []string{"a", "b"} {
		testneed.Symlink(t, filepath.Join(root, "common", "helm.tf"), filepath.Join(root, stack, "helm.tf"))
	}
	result, err := migrate.Directory(root, migrate.Options{})
	if err != nil || result.Converted != 2 {
		t.Fatalf("got %+v, %v", result, err)
	}
	if err := result.Write(); err != nil {
		t.Fatal(err)
	}
	if got := read(t, root)["common/helm.tf"]; strings.Count(got, `provider "component"`) != 1 {
		t.Errorf("the shared file is now:\n%s", got)
	}
}

func TestWriteKeepsLinksAndPermissions(t *testing.T) {
	testneed.Unix(t, "files have no permissions for a group")
	root := files{"a/main.tf": releaseWith(""), "b/other.tf": ""}.write(t, t.TempDir())
	target, link := filepath.Join(root, "a", "main.tf"), filepath.Join(root, "b", "main.tf")
	testneed.Symlink(t, target, link)
	if err := os.Chmod(target, 0o640); err != nil {
		t.Fatal(err)
	}
	result, err := migrate.Directory(root, migrate.Options{})
	if err != nil || len(result.Changes) != 1 {
		t.Fatalf("got %+v, %v", result, err)
	}
	if err := result.Write(); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(target); err != nil || info.Mode().Perm() != 0o640 {
		t.Errorf("the file is now %v, %v", info, err)
	}
	if got, err := os.Readlink(link); got != target {
		t.Errorf("the link now leads to %q, %v", got, err)
	}
}

func TestFailedWriteChangesNothing(t *testing.T) {
	root := files{"a/main.tf": releaseWith(""), "b/main.tf": releaseWith("")}.write(t, t.TempDir())
	result, err := migrate.Directory(root, migrate.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(root, "b")); err != nil {
		t.Fatal(err)
	}
	if err := result.Write(); err == nil {
		t.Error("Write succeeds without the folder")
	}
	if diff := cmp.Diff(files{"a/main.tf": releaseWith("")}, read(t, root)); diff != "" {
		t.Errorf("the files differ (-want +got):\n%s", diff)
	}
}

// FuzzDirectory checks that valid HCL gives valid HCL, and that a second run changes nothing.
func FuzzDirectory(f *testing.F) {
	for _, sample := range samples(f) {
		before := read(f, filepath.Join(sample, "before"))
		for _, name := range slices.Sorted(maps.Keys(before)) {
			f.Add(before[name])
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		given := files{"main.tf": numberedComment.ReplaceAllString(text, "$1")}
		_, err := migrate.Directory(given.write(t, t.TempDir()), migrate.Options{})
		if err == nil || strings.Contains(err.Error(), "has a bug") {
			convert(t, given)
		}
	})
}
