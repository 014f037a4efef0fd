package source

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

const shopRepository = "team/shop.git"

// shop is a repository with two commits on main, of which the first one has the tag v1.0.0.
func shop(t *testing.T) (server *gitserver.Server, first, second string) {
	t.Helper()
	server = gitserver.New(t)
	first = server.Commit(shopRepository, "main", map[string]string{"app/a.yaml": "one", "app/link.yaml": "link:../b.yaml", "b.yaml": "b"})
	server.Tag(shopRepository, "v1.0.0", first)
	second = server.Commit(shopRepository, "main", map[string]string{"app/a.yaml": "two"})
	return server, first, second
}

// overHTTP is where a handler serves the shop.
func overHTTP(t *testing.T, handler http.Handler) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL + "/" + shopRepository
}

func TestGit(t *testing.T) {
	server, first, second := shop(t)
	// As on GitHub: only git is answered, and a repository that was renamed is somewhere else.
	url := overHTTP(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch rest, isOld := strings.CutPrefix(r.URL.Path, "/old"); {
		case !strings.HasPrefix(r.UserAgent(), "git/"):
			w.WriteHeader(http.StatusNotFound)
		case isOld && r.Method == http.MethodGet:
			http.Redirect(w, r, rest+"?"+r.URL.RawQuery, http.StatusMovedPermanently)
		default:
			server.ServeHTTP(w, r)
		}
	}))
	one, two := map[string]string{"app/a.yaml": "one", "app/link.yaml": "b", "b.yaml": "b"}, map[string]string{"app/a.yaml": "two"}
	for name, test := range map[string]struct {
		source   Git
		loose    bool
		revision string
		want     map[string]string
	}{
		"a branch":               {Git{URL: url, Branch: "main"}, true, "main@sha1:" + second, two},
		"a tag":                  {Git{URL: url, Tag: "v1.0.0"}, false, "v1.0.0@sha1:" + first, one},
		"a range of versions":    {Git{URL: url + "/", Version: "^1"}, true, "v1.0.0@sha1:" + first, one},
		"a renamed repository":   {Git{URL: strings.Replace(url, "/team", "/old/team", 1), Branch: "main"}, true, "main@sha1:" + second, two},
		"a commit with a tag":    {Git{URL: url, Commit: first}, false, "sha1:" + first, one},
		"a commit with a branch": {Git{URL: url, Commit: second}, false, "sha1:" + second, two},
	} {
		t.Run(name, func(t *testing.T) {
			artifact, err := test.source.Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, read(t, artifact)); diff != "" || artifact.Revision != test.revision || artifact.URL != test.source.URL {
				t.Errorf("the artifact is %+v: %s", artifact, diff)
			}
			if reference := test.source.Reference(); reference.Loose != test.loose || (reference.Name == "") != (test.source.Commit != "") {
				t.Errorf("the reference is %+v", reference)
			}
		})
	}
}

// A pin gives its commit when the branch is elsewhere, and as long as the server has it. Only a server
// that gives no commit without a name sends more than the one.
func TestGitReferenceMoves(t *testing.T) {
	for name, test := range map[string]struct {
		allowed string
		commits int
		unknown string
	}{
		"by its hash":      {"true", 1, "the server refused the request: upload-pack: not our ref aaaa"},
		"with all history": {"false", 3, "no branch or tag of the repository contains the commit aaaa"},
	} {
		t.Run(name, func(t *testing.T) {
			server, _, second := shop(t)
			server.Git(shopRepository, "", "config", "uploadpack.allowReachableSHA1InWant", test.allowed)
			branch := Git{URL: overHTTP(t, server), Branch: "main"}
			pin, err := branch.Resolve(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			third := server.Commit(shopRepository, "main", map[string]string{"app/a.yaml": "three"})
			moved, err := branch.Resolve(t.Context())
			if want := (Pin{Reference: pin.Reference, Revision: "main@sha1:" + third, Digest: third}); err != nil || moved != want {
				t.Errorf("the branch is at %+v, %v; want %+v", moved, err, want)
			}
			objects, err := branch.At(pin).(Git).loadPack(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if commits := count(t, objects, plumbing.CommitObject); commits != test.commits {
				t.Errorf("%d commits were fetched, want %d", commits, test.commits)
			}
			_, err = Git{URL: branch.URL, Commit: strings.Repeat("a", 40)}.Load(t.Context())
			wantError(t, err, test.unknown)
			artifact, err := branch.At(pin).Load(t.Context())
			if err != nil || artifact.Revision != "main@sha1:"+second || read(t, artifact)["app/a.yaml"] != "two" {
				t.Errorf("the pin gives %+v, %v", artifact, err)
			}
		})
	}
}

// What was fetched is there when the server is not, and is the same to the byte.
func TestGitCache(t *testing.T) {
	server, first, _ := shop(t)
	web := httptest.NewServer(server)
	commit := Git{URL: web.URL + "/" + shopRepository, Commit: first, Access: Downloader{Cache: NewCache(folderForPacks(t))}}
	fetched, err := commit.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	web.Close()
	forget()
	kept, err := commit.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(read(t, fetched), read(t, kept)); diff != "" || fetched.Revision != kept.Revision {
		t.Errorf("what was kept is another artifact: %+v, %+v: %s", fetched, kept, diff)
	}
}

// forget what this process has loaded, as if it were another one.
func forget() { artifacts.values.Clear() }

// folderForPacks returns a temporary folder for a cache. Packs stay open, so Windows may refuse to remove it.
func folderForPacks(t *testing.T) string {
	t.Helper()
	folder, err := os.MkdirTemp("", "packs-*")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(folder) })
	return folder
}

func TestGitSubmodules(t *testing.T) {
	server := gitserver.New(t)
	url := overHTTP(t, server)
	inner := server.Commit("team/inner.git", "main", map[string]string{"c.yaml": "c"})
	modules := "[submodule \"inner\"]\n\tpath = deep/inner\n\turl = ../inner.git\n"
	library := server.Commit("library.git", "main", map[string]string{
		"b.yaml": "b", "deep/inner": "commit:" + inner, ".gitmodules": strings.ReplaceAll(modules, "../", "../team/"),
	})
	outer := map[string]string{
		"a.yaml": "a", "lib": "commit:" + library, "deep/inner": "commit:" + inner, "to.yaml": "link:lib/b.yaml",
		".gitmodules": modules + "[submodule \"lib\"]\n\tpath = lib\n\turl = " +
			strings.Replace(url, "http://", "http://somebody@", 1)[:len(url)+9-len(shopRepository)] + "library.git\n",
	}
	server.Commit(shopRepository, "main", outer)
	branch := Git{URL: url, Branch: "main", Submodules: true}
	artifact, err := branch.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	have := read(t, artifact)
	delete(have, ".gitmodules")
	delete(have, "lib/.gitmodules")
	want := map[string]string{"a.yaml": "a", "lib/b.yaml": "b", "lib/deep/inner/c.yaml": "c", "deep/inner/c.yaml": "c", "to.yaml": "b"}
	if diff := cmp.Diff(want, have); diff != "" {
		t.Error(diff)
	}
	// Without them the folder is empty, and a link into it leads nowhere.
	branch.Submodules = false
	if artifact, err = branch.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	have = read(t, artifact)
	if _, ok := have["lib/b.yaml"]; ok || have["to.yaml"] != "lib/b.yaml" {
		t.Errorf("the submodule was fetched: %v", have)
	}
	branch.Submodules = true
	outer[".gitmodules"] = modules
	server.Commit(shopRepository, "main", outer)
	_, err = branch.Load(t.Context())
	wantError(t, err, "submodule lib: the file .gitmodules has no URL for it")
}

// Each failure names the source and the cause, shows no password, and leaves nothing in the cache.
func TestGitFailures(t *testing.T) {
	server, _, _ := shop(t)
	server.Commit("team/empty.git", "gone", nil)
	server.Git("team/empty.git", "", "update-ref", "-d", "refs/heads/gone")
	url := overHTTP(t, server)
	guarded := overHTTP(t, gitserver.WithPassword("me", "a-password", server))
	encrypted := httptest.NewTLSServer(server)
	t.Cleanup(encrypted.Close)
	authority := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: encrypted.Certificate().Raw}))
	truncated := func(announced bool) string {
		return overHTTP(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			given := httptest.NewRecorder()
			server.ServeHTTP(given, r)
			content := given.Body.Bytes()
			w.Header().Set("Content-Type", given.Header().Get("Content-Type"))
			if r.Method == http.MethodPost {
				if announced {
					w.Header().Set("Content-Length", fmt.Sprint(len(content)))
				}
				content = content[:len(content)-50]
			}
			_, _ = w.Write(content)
		}))
	}
	known := Registries{{URL: guarded, Username: "me", Password: "a-password"}, {URL: encrypted.URL, CACertificate: authority}}
	for name, test := range map[string]struct {
		source     Git
		registries Registries
		want       string
	}{
		"with a password":   {Git{URL: guarded, Branch: "main"}, known, ""},
		"with an authority": {Git{URL: encrypted.URL + "/" + shopRepository, Branch: "main"}, known, ""},
		"without a password": {Git{URL: guarded, Branch: "main"}, nil,
			"401 Unauthorized. No registry block matches"},
		"with a token":             {Git{URL: guarded, Branch: "main"}, Registries{{URL: guarded, Token: "a-password"}}, "put it into password"},
		"with a block of no login": {Git{URL: guarded, Branch: "main"}, Registries{{URL: guarded}}, "The matching registry block has no credentials"},
		"with a wrong password": {Git{URL: guarded, Branch: "main"}, Registries{{URL: guarded, Username: "me", Password: "wrong-one"}},
			"401 Unauthorized. It refused the credentials"},
		"without an authority":    {Git{URL: encrypted.URL + "/" + shopRepository, Branch: "main"}, nil, "unknown authority"},
		"an unknown branch":       {Git{URL: url, Branch: "production"}, nil, "no such branch; it has: main"},
		"an unknown tag":          {Git{URL: url, Tag: "v2"}, nil, "no such tag; it has: v1.0.0"},
		"no version in the range": {Git{URL: url, Version: "2.x"}, nil, "Existing versions: v1.0.0"},
		"an unknown repository":   {Git{URL: url + "x", Branch: "main"}, nil, "404 Not Found"},
		"an empty repository":     {Git{URL: strings.Replace(url, "shop", "empty", 1), Branch: "main"}, nil, "the repository is empty"},
		"a page": {Git{URL: served(t, []byte("<html>Sign in</html>")), Branch: "main"}, nil,
			"this is not a git repository, or it requires credentials"},
		"an answer that breaks off": {Git{URL: truncated(true), Branch: "main"}, nil, "the download ended after"},
		"an answer that ends early": {Git{URL: truncated(false), Branch: "main"}, nil, "the download ended after"},
		"nobody there":              {Git{URL: "http://127.0.0.1:1/a.git", Branch: "main"}, nil, "refused"},
		"no answer":                 {Git{URL: silence(t) + "/a.git", Branch: "main"}, nil, "deadline exceeded"},
		"another protocol":          {Git{URL: "file:///etc", Branch: "main"}, nil, "must begin with https:// or ssh://"},
	} {
		t.Run(name, func(t *testing.T) { expectGit(t, test.source, test.registries, test.want) })
	}
}

// expectGit loads a source, or gets an error that names it and the cause. A failure leaves nothing.
func expectGit(t *testing.T, source Git, registries Registries, want string) {
	t.Helper()
	timeout := time.Minute
	if strings.Contains(want, "deadline") {
		timeout = 200 * time.Millisecond
	}
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	cache := folderForPacks(t)
	source.Access = Downloader{Registries: registries, Cache: NewCache(cache)}
	forget()
	artifact, err := source.Load(ctx)
	if want == "" {
		if err != nil || read(t, artifact)["app/a.yaml"] != "two" {
			t.Errorf("the artifact is %+v, %v", artifact, err)
		}
		return
	}
	if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), source.String()) {
		t.Fatalf("the error is %v, want %q", err, want)
	}
	for _, secret := range append(registries.Secrets(), "wrong-one") {
		if strings.Contains(err.Error(), secret) {
			t.Errorf("the error shows a secret: %v", err)
		}
	}
	if left, err := os.ReadDir(cache); err != nil || len(left) > 0 {
		t.Errorf("the cache has %v, %v", left, err)
	}
}

// count objects of a kind.
func count(t *testing.T, objects *gitPack, kind plumbing.ObjectType) int {
	t.Helper()
	all, err := objects.pack.GetByType(kind)
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	if err := all.ForEach(func(plumbing.EncodedObject) error { found++; return nil }); err != nil {
		t.Fatal(err)
	}
	return found
}

func TestDamagedPackIsFetchedAgain(t *testing.T) {
	server, _, second := shop(t)
	commit := Git{URL: overHTTP(t, server), Commit: second, Access: Downloader{Cache: NewCache(folderForPacks(t))}}
	for _, damaged := range []string{"", "PACK and something else"} {
		if err := os.WriteFile(commit.Access.Cache.pathOf("git pack "+commit.URL+"@"+second), []byte(damaged), 0o600); err != nil {
			t.Fatal(err)
		}
		forget()
		if err := loadAll(t, commit); err != nil {
			t.Error(err)
		}
	}
}
