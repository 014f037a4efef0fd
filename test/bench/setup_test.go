package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

func TestAdopt(t *testing.T) {
	first := setup{Date: "Monday", Commit: "a", Build: "1", Hardware: "2 CPUs"}
	cases := map[string]struct {
		next    setup
		refused bool
	}{
		"the same build on another day and commit": {setup{Date: "Tuesday", Commit: "b", Build: "1", Hardware: "2 CPUs"}, false},
		"another build":   {setup{Date: "Monday", Commit: "a", Build: "2", Hardware: "2 CPUs"}, true},
		"another machine": {setup{Date: "Monday", Commit: "a", Build: "1", Hardware: "8 CPUs"}, true},
	}
	for name, c := range cases {
		var r results
		if err := r.adopt(first); err != nil {
			t.Fatal(err)
		}
		r.Runs = map[string][]sample{"a": {{}}}
		if err := r.adopt(c.next); (err != nil) != c.refused || r.Setup != first {
			t.Errorf("%s: got the setup %v and the error %v", name, r.Setup, err)
		}
	}
}

func TestCommitInLinkedWorkTree(t *testing.T) {
	clone, linked := t.TempDir(), t.TempDir()
	git := func(args ...string) string {
		options := []string{"-C", clone, "-c", "user.name=Test", "-c", "user.email=test@example.com"}
		output, err := gitserver.Command(t.Context(), append(options, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("git %v: %v: %s", args, err, output)
		}
		return string(output)
	}
	git("init")
	git("commit", "--allow-empty", "--message=first")
	git("worktree", "add", "--detach", linked)
	revision := "`" + git("rev-parse", "HEAD")[:12] + "`"
	for _, step := range []struct{ file, want string }{{"docs/page.md", revision}, {"cmd/new.go", revision + " with uncommitted changes"}} {
		file := filepath.Join(linked, step.file)
		if err := os.Mkdir(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := commit(t.Context(), linked); got != step.want || err != nil {
			t.Errorf("with %s: got %q and %v, want %q", step.file, got, err, step.want)
		}
	}
}

func TestOptions(t *testing.T) {
	cases := map[string]struct {
		change func(*bench)
		want   string
	}{
		"a page from three runs": {func(b *bench) { b.write = "docs" }, ""},
		"one run without a page": {func(b *bench) { b.runs = 1 }, ""},
		"a page from two runs":   {func(b *bench) { b.write, b.runs = "docs", 2 }, "at least 3 runs"},
		"no run":                 {func(b *bench) { b.runs = 0 }, "at least 1"},
		"an unknown table":       {func(b *bench) { b.only = "charts,times" }, `no table "times"`},
		"an unknown chart":       {func(b *bench) { b.chart = "redis,nginx" }, `no chart has "nginx"`},
	}
	for name, c := range cases {
		b := bench{only: "charts", runs: 3, releases: 40, components: 100}
		c.change(&b)
		if _, err := b.chosen(); (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
