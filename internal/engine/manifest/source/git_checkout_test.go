package source

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	gitobject "github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

func TestModuleURL(t *testing.T) {
	for _, test := range [][3]string{
		{"https://git.example/team/shop.git", "../lib.git", "https://git.example/team/lib.git"},
		{"https://git.example/team/shop.git/", "./lib.git", "https://git.example/team/shop.git/lib.git"},
		{"ssh://git@git.example/team/shop.git", "../../lib.git", "ssh://git@git.example/lib.git"},
		{"git@git.example:team/shop.git", "../lib.git", "git@git.example:team/lib.git"},
		{"git@git.example:/srv/shop.git", "../lib.git", "git@git.example:/srv/lib.git"},
		{"https://git.example/shop.git", "https://me:pw@other.example/lib.git", "https://other.example/lib.git"},
		{"https://git.example/shop.git", "git@other.example:lib.git", "git@other.example:lib.git"},
	} {
		if got := moduleURL(test[0], test[1]); got != test[2] {
			t.Errorf("%s in %s is %s, want %s", test[1], test[0], got, test[2])
		}
	}
}

// sources.md: what holds for archives holds for repositories.
func TestHostileRepositories(t *testing.T) {
	many := map[string]string{}
	for i := range maxFiles + 1 {
		many[fmt.Sprint(i)] = ""
	}
	zeros := strings.Repeat("0", maxBytes/2+1)
	for name, test := range map[string]struct {
		files map[string]string
		want  string
	}{
		"a link above":              {map[string]string{"l": "link:../x"}, ", which is outside the repository"},
		"an absolute link":          {map[string]string{"l": "link:/etc/passwd"}, ", which is outside the repository"},
		"a link to itself":          {map[string]string{"l": "link:l"}, "points back to itself"},
		"names that differ by case": {map[string]string{"A.yaml": "", "a.yaml": ""}, "only by case"},
		"a name with a backslash":   {map[string]string{`..\x`: ""}, "is not a valid path"},
		"control characters":        {map[string]string{"a\tb": ""}, "control characters"},
		"too many files":            {many, "more than 20000 files"},
		"one content many times":    {map[string]string{"a": zeros, "b": zeros, "c": zeros}, "more than 64 MiB"},
		"nothing":                   {nil, "is empty"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := gitserver.New(t)
			server.Commit(shopRepository, "main", test.files)
			err := loadAll(t, Git{URL: overHTTP(t, server), Branch: "main"})
			wantError(t, err, test.want)
		})
	}
}

// A few bytes of a server can announce any amount of them, as objects and as changes to objects.
func TestGitBombs(t *testing.T) {
	server, _, second := shop(t)
	var change bytes.Buffer
	compressed := zlib.NewWriter(&change)
	_, _ = compressed.Write(binary.AppendUvarint([]byte{1}, 1<<40))
	_ = compressed.Close()
	object, delta := "\xb0\xff\xff\xff\x7f", "\x77"+strings.Repeat("\x00", 20)+change.String()
	for name, test := range map[string]struct{ object, before, commit, want string }{
		"an object":                   {object, "0000", second, ": the repository exceeds a limit: 512 MiB packed"},
		"a change":                    {delta, "0000", second, ": the repository exceeds a limit: 512 MiB packed"},
		"the history behind a commit": {object, "", strings.Repeat("a", 40), "256 MiB for one file. The server only sends this commit with its whole history"},
	} {
		t.Run(name, func(t *testing.T) {
			pack := "PACK\x00\x00\x00\x02\x00\x00\x00\x01" + test.object
			url := overHTTP(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method != http.MethodPost {
					server.ServeHTTP(w, r)
					return
				}
				_, _ = fmt.Fprintf(w, "%s0008NAK\n%04x\x01%s0000", test.before, len(pack)+5, pack)
			}))
			err := loadAll(t, Git{URL: url, Commit: test.commit})
			wantError(t, err, test.want)
		})
	}
}

func TestWhichEntriesOfATreeAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		folder, entry string
		isRefused     bool
	}{
		"a file":                      {"app", "a.yaml", false},
		"one that leaves its folder":  {"app/sub", "../a.yaml", true},
		"one that leaves the source":  {".", "..", true},
		"one that is the root itself": {".", ".", true},
	} {
		w := worktree{unpacker: newUnpacker("the repository")}
		tree := &gitobject.Tree{Entries: []gitobject.TreeEntry{{Name: c.entry, Mode: filemode.Regular}}}
		if err := w.addFolder(t.Context(), c.folder, tree); err != nil || len(w.files) != 1 {
			t.Fatalf("%s: got %d files, %v", name, len(w.files), err)
		}
		for at, file := range w.files {
			if file.IsRefused() != c.isRefused || path.Dir(at) != c.folder {
				t.Errorf("%s: %s is refused: %t", name, at, file.IsRefused())
			}
		}
	}
}

func TestWhichObjectsAServerIsAskedFor(t *testing.T) {
	hash := func(digit string) plumbing.Hash { return plumbing.NewHash(strings.Repeat(digit, 40)) }
	for name, c := range map[string]struct {
		commit, wants string
		sendsByHash   bool
	}{
		"a branch points to the commit":   {"1", "1", false},
		"an annotated tag points to it":   {"3", "2", true},
		"the server sends any commit":     {"5", "5", true},
		"it only sends branches and tags": {"5", "1 2", false},
	} {
		refs := packp.NewAdvRefs()
		refs.References = map[string]plumbing.Hash{"refs/heads/main": hash("1"), "refs/tags/v1": hash("2"), "refs/pull/1/head": hash("4")}
		refs.Peeled = map[string]plumbing.Hash{"refs/tags/v1": hash("3")}
		if c.sendsByHash {
			wantOutcome(t, refs.Capabilities.Set(capability.AllowReachableSHA1InWant), "")
		}

		// This server cannot leave out the history.
		request := requestFor(refs, hash(c.commit))
		var wants []string
		for _, wanted := range request.Wants {
			wants = append(wants, wanted.String()[:1])
		}
		slices.Sort(wants)
		if got := strings.Join(wants, " "); got != c.wants || !request.Depth.IsZero() {
			t.Errorf("%s: got %q with the depth %v", name, got, request.Depth)
		}
	}
}
