package source

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"fmt"
	"net/http"
	"strings"
	"testing"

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

// rules-sources.md, "Sources": what holds for archives holds for repositories.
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
