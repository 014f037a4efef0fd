package source

import (
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing/protocol/packp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestWhichLoginARemoteBaseGets(t *testing.T) {
	const bare, withLogin = "https://git.example/base.git", "https://me:in-url@git.example/base.git"
	for name, c := range map[string]struct {
		address    string
		block      Registry
		url, login string
	}{
		"there is none":           {bare, Registry{}, bare, ":"},
		"the URL has one":         {withLogin, Registry{}, bare, "me:in-url"},
		"the URL only has a name": {"https://me@git.example/base.git", Registry{}, bare, ":"},
		"a block has one, too":    {withLogin, Registry{URL: bare, Password: "own"}, bare, ":own"},
		"SSH needs its user":      {"git@git.example:base.git", Registry{}, "git@git.example:base.git", ":"},
		"the path goes up":        {"https://git.example/team/../base.git", Registry{}, "", ":"},
		"it does so on Windows":   {`https://git.example/team\..\base.git`, Registry{}, "", ":"},
		"the URL is malformed":    {"https://git.example:port/base.git", Registry{}, "", ":"},
	} {
		got, err := Downloader{Registries: Registries{c.block}}.repositoryAt(c.address)
		block := got.Access.For(got.URL)
		if login := block.Username + ":" + block.Password; got.URL != c.url || login != c.login || (err != nil) != (c.url == "") {
			t.Errorf("%s: got %q with %q, %v", name, got.URL, login, err)
		}
	}
}

func TestWhichCommitARemoteBaseGets(t *testing.T) {
	server, first, second := shop(t)
	server.Git(shopRepository, "", "symbolic-ref", "HEAD", "refs/heads/main")
	url := overHTTP(t, server)
	for ref, want := range map[string]string{
		"":                     second,
		"main":                 second,
		"v1.0.0":               first,
		strings.ToUpper(first): first,
	} {
		got, err := Downloader{}.FetchBase(t.Context(), component.GitBase{Repository: url, Ref: ref})
		if err != nil || got.Revision != "sha1:"+want {
			t.Errorf("%q: got %+v, %v", ref, got, err)
		}
	}
	_, err := Downloader{}.FetchBase(t.Context(), component.GitBase{Repository: url, Ref: "mian"})
	wantError(t, err, `no branch or tag "mian"; it has: main, v1.0.0.`)
}

func TestARemoteBaseWithoutADefaultBranch(t *testing.T) {
	_, err := commitOf(packp.NewAdvRefs(), "HEAD")
	wantError(t, err, "the repository has no default branch")
}
