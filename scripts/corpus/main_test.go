package main

import (
	"fmt"
	"io"
	"io/fs"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

const index = `[{
  "sources": [
    {"repository": "team/web", "commit": %[1]q, "path": "chart", "to": "web", "omit": ["large"], "dependencies": {"db": "", "lib": "2.0.0"}},
    {"repository": "team/web", "commit": %[1]q, "path": ".", "to": "tree", "only": ["deploy"]},
    {"repository": "team/lib", "commit": %[2]q, "tag": "v2", "path": ".", "to": "web/charts/lib"}
  ],
  "builds": [
    {"command": ["helm", "template", "demo", "web", "-f", "values.yaml"], "expected": "web.yaml"},
    {"command": ["kustomize", "build", "tree/deploy"], "expected": "tree.yaml"},
    {"command": ["kustomize", "build", "tree"], "expected": "tree.error.txt", "error": "no kustomization"}
  ]
}]`

func configMap(name string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + name + "\n"
}

func TestAssemble(t *testing.T) {
	for _, program := range programs {
		testneed.Program(t, program)
	}
	outside := filepath.Join(t.TempDir(), "private")
	must(t, os.WriteFile(outside, nil, 0o600))
	git := gitserver.New(t)
	web := git.Commit("team/web", "main", map[string]string{
		"chart/Chart.yaml":          "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db}, {name: lib, alias: other, version: 1.0.0}]}",
		"chart/templates/a.yaml":    configMap("{{ .Values.name }}"),
		"chart/large/file":          "",
		"deploy/kustomization.yaml": "resources: [a.yaml]",
		"deploy/a.yaml":             "link:../linked.yaml",
		"deploy/outside":            "link:" + outside,
		"linked.yaml":               configMap("linked"),
	})
	git.Commit("team/web", "main", map[string]string{"later": ""})
	git.Git("team/web", "", "config", "uploadpack.allowReachableSHA1InWant", "true")
	lib := git.Commit("team/lib", "main", map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: lib, version: 2.0.0}", "templates/a.yaml": configMap("{{ .Chart.Name }}"),
	})
	git.Tag("team/lib", "v2", lib)
	server := httptest.NewServer(git)
	defer server.Close()
	own := fstest.MapFS{"corpus/index.json": {Data: fmt.Appendf(nil, index, web, lib[:12])}, "corpus/values.yaml": {Data: []byte("name: ours")}}

	target := t.TempDir()
	must(t, writeFile(filepath.Join(target, "corpus", "outdated"), nil))
	must(t, assemble(t.Context(), own, server.URL, target, io.Discard))
	got := filesOf(t, os.DirFS(target))
	for name, want := range map[string]string{
		"corpus-expected/web.yaml": "---\n# Source: web/charts/other/templates/a.yaml\n" + configMap("other") +
			"---\n# Source: web/templates/a.yaml\n" + configMap("ours"),
		"corpus-expected/tree.yaml": configMap("linked"),
	} {
		if diff := cmp.Diff(want, got[name]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
	for _, name := range []string{"outdated", "web/large/file", "web/charts/lib/.git/HEAD", "tree/linked.yaml", "tree/deploy/outside"} {
		if _, found := got["corpus/"+name]; found {
			t.Errorf("the corpus has %s", name)
		}
	}

	git.Tag("team/lib", "v2", git.Commit("team/lib", "main", map[string]string{"later": ""}))
	if err := assemble(t.Context(), own, server.URL, target, io.Discard); err == nil || !strings.Contains(err.Error(), "team/lib at "+lib[:12]) {
		t.Errorf("a tag that has moved gives %v", err)
	}
	if diff := cmp.Diff(got, filesOf(t, os.DirFS(target))); diff != "" {
		t.Errorf("the failure has changed the corpus:\n%s", diff)
	}
}

// A corpus from elsewhere must have the project's values, and no file that the command would miss.
func TestIndexCoversTheCorpus(t *testing.T) {
	present := filesOf(t, os.DirFS(testcorpus.Folder(t)))
	own, err := testcorpus.OwnFiles()
	must(t, err)
	all, err := readIndex(own)
	must(t, err)
	var fetched []string
	for _, s := range all.Sources {
		for _, name := range s.selected() {
			fetched = append(fetched, path.Join(s.To, name)+"/")
		}
	}
	ours := filesOf(t, own)
	for name, content := range present {
		want, isOurs := ours["corpus/"+name]
		switch {
		case !strings.Contains(name, "/"), strings.Contains(name, "LICENSE"):
		case isOurs && content != want:
			t.Errorf("%s differs from the file in internal/testcorpus/testdata: run make corpus", name)
		case !isOurs && !slices.ContainsFunc(fetched, func(folder string) bool { return strings.HasPrefix(name+"/", folder) }):
			t.Errorf("the index has no source for %s", name)
		}
	}
}

func filesOf(t *testing.T, folder fs.FS) map[string]string {
	t.Helper()
	files := map[string]string{}
	must(t, fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(folder, name)
		files[name] = string(content)
		return err
	}))
	return files
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
