package inputs

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

func settings(name, value string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {v: '" + value + "'}}\n"
}

const patchFromAbove = "apiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: p}\npath: ../shared/patch.yaml\n"

// upstream is a repository whose objects contain a text.
func upstream(text string) map[string]string {
	return map[string]string{
		"kustomization.yaml":             "resources: [config/base]\nnamePrefix: root-",
		"config/base/kustomization.yaml": "resources: [app.yaml]\nconfigMapGenerator: [{name: made, literals: [a=b]}]",
		"config/base/app.yaml":           settings("app", text),
		"config/live/kustomization.yaml": "resources: [../base]\nnamePrefix: live-",
		"config/team/kustomization.yaml": "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, commonAnnotations: {team: " + text + "}}",
		"config/plug/kustomization.yaml": "resources: [suffix.yaml]",
		"config/plug/suffix.yaml": "{apiVersion: builtin, kind: SuffixTransformer, metadata: {name: s}, suffix: -s, " +
			"fieldSpecs: [{path: metadata/name}]}",
	}
}

// built selects and renders a source as a plan does. It returns the objects by their names, and the digest.
func built(t *testing.T, c component.Component, in *Set) (map[string]map[string]any, string, error) {
	t.Helper()
	used, err := Files(t.Context(), c, in, "")
	if err != nil {
		return nil, "", err
	}
	input := spec.Input{
		Files:   spec.Files{FS: used.FS, Path: c.Path + used.File, Inline: used.Inline, Chart: used.Chart},
		Release: spec.Release{Name: "web"},
		Values:  in.Values,
	}
	if c.AllowRemoteBases {
		input.Fetch = source.Fetch
	}
	out, err := new(render.Renderer).Render(t.Context(), input)
	if err != nil {
		return nil, "", err
	}
	return byName(out.Manifests), used.Digest, nil
}

func byName(manifests []object.Manifest) map[string]map[string]any {
	objects := map[string]map[string]any{}
	for _, manifest := range manifests {
		objects[manifest.ID().Name] = manifest.Object.Object
	}
	return objects
}

func withBases(path string) component.Component {
	return component.Component{Content: component.Content{Path: path, AllowRemoteBases: true}}
}

func serve(t *testing.T, handler http.Handler) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

func TestKustomizationsEqualThoseOfKustomize(t *testing.T) {
	program := testneed.Program(t, "kustomize")
	git, mux := gitserver.New(t), http.NewServeMux()
	mux.Handle("/", git)
	for path, text := range map[string]string{"/team/app/config/live": "<html></html>", "/raw/file": settings("raw", "1")} {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, text) })
	}
	host := serve(t, mux)
	first := git.Commit("team/app.git", "main", upstream("first"))
	git.Tag("team/app.git", "v1", first)
	git.Git("team/app.git", "", "update-ref", "refs/pull/1/head", git.Commit("team/app.git", "v1", upstream("branch")))
	git.Commit("team/app.git", "feature/x", upstream("feature"))
	git.Commit("team/app.git", "main", upstream("main"))
	git.Commit("org/project/_git/app", "main", upstream("azure"))
	git.Commit("team/nested.git", "main", map[string]string{
		"kustomization.yaml":   "resources: ['" + host + "/team/app//config/base?ref=v1', '" + host + "/raw/file']\nnamePrefix: nested-",
		"a/kustomization.yaml": "resources: ['" + host + "/team/nested.git']\nnamePrefix: a-",
	})
	git.Commit("team/outer.git", "main", map[string]string{
		".gitmodules": "[submodule \"app\"]\npath = app\nurl = ../app.git\n", "app": "commit:" + first,
		"kustomization.yaml": "resources: [app/config/live]",
	})
	git.Commit("team/broken.git", "main", map[string]string{
		".gitmodules": "[submodule \"app\"]\npath = app\nurl = ../none.git\n", "app": "commit:" + first,
		"kustomization.yaml": "resources: [a.yaml]", "a.yaml": settings("a", "1"),
	})
	for name, kustomization := range map[string]string{
		"a tag comes before a branch":        "resources: ['HOST/team/app//config/base?ref=v1']",
		"the default branch":                 "resources: ['HOST/team/app//config/live']",
		"the root of a repository":           "resources: ['HOST/team/app']",
		"a branch with a slash":              "resources: ['HOST/team/app.git/config/live/?ref=feature/x&timeout=90s']",
		"a commit":                           "resources: ['HOST/team/app.git//config/base?ref=" + first + "']",
		"any other ref":                      "resources: ['HOST/team/app.git?ref=pull/1/head']",
		"version and the prefix of git":      "resources: ['git::HOST/team/app//config/base?version=refs/heads/v1']",
		"no mark, and a web page":            "resources: ['HOST/team/app/config/live?ref=v1']",
		"Azure DevOps":                       "resources: ['HOST/org/project/_git/app/config/base']",
		"a file that looks like a base":      "resources: ['HOST/raw/file?ref=main']",
		"a base and a file under bases":      "bases: ['HOST/team/app//config/base?ref=v1', 'HOST/raw/file']",
		"two versions":                       "resources: ['HOST/team/app//config/base?ref=v1', 'HOST/team/app//config/live']",
		"a component":                        "resources: [own.yaml]\ncomponents: ['HOST/team/app/config/team?ref=v1']",
		"a transformer":                      "resources: [own.yaml]\ntransformers: ['HOST/team/app//config/plug']",
		"bases of a base":                    "resources: ['HOST/team/nested//a']",
		"a submodule":                        "resources: ['HOST/team/outer.git']",
		"no submodules":                      "resources: ['HOST/team/broken.git?submodules=false']",
		"a patch for a base":                 "resources: ['HOST/team/app//config/base']\npatches: [{path: ../shared/patch.yaml}]",
		"the origins of objects":             "resources: ['HOST/team/app//config/live?ref=v1']\nbuildMetadata: [originAnnotations, transformerAnnotations]",
		"files above the folder":             "resources: [../shared/app.yaml]\nconfigMapGenerator: [{name: e, envs: [../shared/a.env]}]",
		"a plugin with a file above":         "resources: [../shared/app.yaml]\ntransformers: [plugin.yaml]",
		"a folder of such plugins":           "resources: [../shared/app.yaml]\ntransformers: [../plugins]",
		"such a plugin in the kustomization": "resources: [../shared/app.yaml]\ntransformers:\n- |\n  " + strings.ReplaceAll(patchFromAbove, "\n", "\n  "),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			from := directory(t, map[string]string{
				"k/kustomization.yaml": strings.ReplaceAll(kustomization, "HOST", host), "k/own.yaml": settings("own", "1"),
				"k/plugin.yaml": patchFromAbove, "plugins/kustomization.yaml": "resources: [p.yaml]", "plugins/p.yaml": patchFromAbove,
				"shared/app.yaml": settings("app", "shared"), "shared/patch.yaml": settings("app", "patched"), "shared/a.env": "A=1",
			})
			command := exec.CommandContext(t.Context(), program, "build", "--load-restrictor=LoadRestrictionsNone", filepath.Join(from.Path, "k"))
			command.Env, command.Stderr = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1"), t.Output()
			printed, err := command.Output()
			want, invalid := object.Decode(object.Origin{}, printed)
			if err != nil || invalid != nil || len(want) == 0 {
				t.Fatalf("kustomize: %v, %v", err, invalid)
			}
			for _, values := range []map[string]any{nil, {}} {
				if values != nil && strings.Contains(kustomization, "../plugins") {
					continue // Templates must include such a folder.
				}
				got, _, err := built(t, withBases("k"), &Set{Source: from, Values: values})
				if diff := cmp.Diff(byName(want), got); err != nil || diff != "" {
					t.Errorf("with templates: %t: %v (-kustomize +provider):\n%s", values != nil, err, diff)
				}
			}
		})
	}
}

func TestBasesThatAreRefused(t *testing.T) {
	git := gitserver.New(t)
	host := serve(t, git)
	files := upstream("main")
	maps.Copy(files, map[string]string{
		"up/kustomization.yaml":     "configMapGenerator: [{name: a, files: [../../../own.yaml]}]",
		"plugin/kustomization.yaml": "transformers: [p.yaml]",
		"plugin/p.yaml":             strings.Replace(patchFromAbove, "../shared/patch.yaml", "../../../own.yaml", 1),
		"cycle/kustomization.yaml":  "resources: ['" + host + "/team/app//cycle']",
		"bad/kustomization.yaml":    "resources: [a.yaml]", "bad/a.yaml": "kind: [",
	})
	git.Commit("team/app.git", "main", files)
	for entry, want := range map[string]string{
		"HOST/team/app//config/base?ref=v9":  `the base HOST/team/app//config/base?ref=v9 cannot be read: the repository has no branch or tag "v9"; it has: main`,
		"HOST/team/app//none":                `the repository has no folder "none"`,
		"HOST/team/app//config":              `"config" is not a folder with a kustomization file`,
		"HOST/team/none":                     "as a file: the server returned 404 Not Found. As a git repository: the server returned 404",
		"HOST/team/x/%2e%2e/app//config":     `the URL of the repository contains ".."`,
		"HOST/team/app//../x":                "Only a folder can come from git",
		"file:///team/app//config/base":      "Only a folder can come from git",
		"HOST/team/app//up":                  `HOST/team/app//up/kustomization.yaml: configMapGenerator and secretGenerator: "../../../own.yaml" is outside the repository`,
		"HOST/team/app//plugin":              `PatchTransformer/p: "../../../own.yaml" is outside the repository`,
		"HOST/team/app//cycle":               "cycle detected",
		"HOST/team/app//bad?ref=main":        "HOST/team/app//bad/a.yaml?ref=main, document 1",
		"HOST/team/app//config?ref={{ .v }}": "Write its URL without templates",
	} {
		in := &Set{Source: source.Files{
			"kustomization.yaml": "resources: [own.yaml, '" + strings.Replace(entry, "HOST", host, 1) + "']", "own.yaml": settings("own", "1"),
		}}
		if strings.Contains(entry, "{{") {
			in.Values = map[string]any{"v": "main"}
		}
		_, _, err := built(t, withBases(""), in)
		if err == nil || !strings.Contains(err.Error(), strings.Replace(want, "HOST", host, 1)) || strings.Contains(err.Error(), ".component-bases") {
			t.Errorf("%s: got %v, want %s", entry, err, want)
		}
	}
}

// The files of a base are not templates, although they are below the folder that has some.
func TestBaseOfTemplates(t *testing.T) {
	git := gitserver.New(t)
	git.Commit("team/app.git", "main", upstream("{{ .theirs }}"))
	got, _, err := built(t, withBases(""), &Set{Values: map[string]any{"on": true, "count": 2}, Source: source.Files{
		".component-config.yaml": "templateSuffix: .tpl",
		"kustomization.yaml.tpl": "namePrefix: {{ name }}-\nreplicas: {{ list | toJson }}\nresources:\n{{- if .on }}\n- " +
			serve(t, git) + "/team/app//config/base\n{{- end }}\n",
	}})
	if diff := cmp.Diff(map[string]any{"v": "{{ .theirs }}"}, got["web-app"]["data"]); err != nil || diff != "" {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}

func TestDigestCoversTheUsedFilesOfABase(t *testing.T) {
	git, files := gitserver.New(t), upstream("one")
	overlay := map[string]string{"kustomization.yaml": "resources: ['" + serve(t, git) + "/team/app//config/live?ref=main']"}
	for _, from := range []source.Source{source.Files(overlay), directory(t, overlay)} {
		digestAfter := func(name, text string) string {
			files[name] += text
			git.Commit("team/app.git", "main", files)
			_, digest, err := built(t, withBases(""), &Set{Source: from})
			if err != nil {
				t.Fatal(err)
			}
			return digest
		}
		first := digestAfter("README.md", "one")
		if digestAfter("README.md", "two") != first || digestAfter("config/base/app.yaml", "# changed\n") == first {
			t.Errorf("%T: the digest must change with the used files, and only with them", from)
		}
	}
}

func TestCredentialsOfBases(t *testing.T) {
	const password = "open-sesame"
	git := gitserver.New(t)
	var asked, leaked atomic.Int64
	public := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		if r.Header.Get("Authorization") != "" {
			leaked.Add(1)
		}
		git.ServeHTTP(w, r)
	}))
	private := serve(t, gitserver.WithPassword("me", password, git))
	key, allowed := gitserver.Key(t, "")
	ssh, known := git.SSH(allowed)
	git.Commit("team/app.git", "main", upstream("main"))
	git.Commit("team/own.git", "main", map[string]string{"kustomization.yaml": "resources: ['" + public + "/team/app//config/base']"})
	blocks := source.Registries{
		{URL: private + "/team/own", Username: "me", Password: password}, {URL: public + "/other", Token: password},
		{URL: "ssh://" + ssh, SSHPrivateKey: key, SSHKnownHosts: known},
	}
	withPassword := strings.Replace(private, "://", "://me:"+password+"@", 1)
	for entry, problem := range map[string]string{
		private + "/team/own":                             "",
		private + "/team/app//config/base":                "401 Unauthorized",
		withPassword + "/team/app//config/base":           "",
		withPassword + "/team/app//none":                  "has no folder",
		withPassword + "/team/app/config/base?ref=v9":     "has no branch or tag",
		"ssh://git@" + ssh + "/team/app.git//config/base": "",
	} {
		c := withBases("")
		c.Bases = source.Downloader{Registries: blocks}
		got, _, err := built(t, c, &Set{Source: source.Files{"kustomization.yaml": "resources: ['" + entry + "']"}})
		if problem == "" && got["app"] == nil ||
			problem != "" && (err == nil || !strings.Contains(err.Error(), problem) || strings.Contains(err.Error(), password)) {
			t.Errorf("%s: got %v and %v, want the problem %q", entry, got, err, problem)
		}
	}
	if leaked.Load() > 0 {
		t.Error("a server got the credentials for another address")
	}
	before := asked.Load()
	_, _, err := built(t, component.Component{}, &Set{Source: source.Files{"kustomization.yaml": "resources: ['" + public + "/team/app.git']"}})
	if err == nil || !strings.Contains(err.Error(), "Set allow_remote_bases = true") || asked.Load() != before {
		t.Errorf("without allow_remote_bases: %v, after %d requests", err, asked.Load()-before)
	}
}

func TestOneFile(t *testing.T) {
	for name, test := range map[string]struct {
		file, text string
		values     map[string]any
		problem    string
	}{
		"YAML":              {file: "install.yaml", text: settings("app", "1")},
		"any other name":    {file: ".install.txt", text: settings("app", "1")},
		"JSON":              {file: "a.json", text: `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "app"}, "data": {"v": "\/"}}`},
		"a template":        {file: "a.tpl", text: settings("'{{ .name }}'", "1"), values: map[string]any{"name": "app"}},
		"invalid JSON":      {file: "a.json", text: `{"apiVersion": "v1", "kind": `, problem: "a.json"},
		"no objects":        {file: "a.yaml", text: "# none", problem: "contains no manifests. Name a file with objects"},
		"a kustomization":   {file: "kustomization.yml", problem: "name the folder that contains this file"},
		"a file of a chart": {file: "Chart.yaml", problem: "name the folder that contains this file"},
	} {
		t.Run(name, func(t *testing.T) {
			digests := map[string]string{}
			for _, other := range []string{"{", "["} {
				files := map[string]string{
					"Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}", "m/" + test.file: test.text,
					"m/other.yaml": other, "m/kustomization.yaml": other, "m/.component-config.yaml": other,
				}
				folder := directory(t, files)
				for kind, from := range map[string]source.Source{
					"files": source.Files(files), "folder": folder, "chart": source.HelmChart(folder),
					"file": source.Directory{Path: filepath.Join(folder.Path, "m", test.file)},
				} {
					var c component.Component
					if kind != "file" {
						c.Path = "m/" + test.file
					}
					got, digest, err := built(t, c, &Set{Source: from, Values: test.values})
					switch {
					case test.problem != "" && err != nil && strings.Contains(err.Error(), test.problem):
					case test.problem != "" || len(got) != 1 || got["app"] == nil:
						t.Errorf("%s: got %v and %v, want the problem %q", kind, got, err, test.problem)
					case digests[kind] != "" && digests[kind] != digest:
						t.Errorf("%s: another file has changed the digest", kind)
					}
					digests[kind] = digest
				}
			}
		})
	}
}

func TestNumberOfBasesIsLimited(t *testing.T) {
	git, files := gitserver.New(t), map[string]string{}
	host := serve(t, git)
	leadingTo := func(i int) string { return fmt.Sprintf("resources: ['%s/team/app//%d']", host, i) }
	for i := range maxBases {
		files[fmt.Sprintf("%d/kustomization.yaml", i)] = leadingTo(i + 1)
	}
	git.Commit("team/app.git", "main", files)
	_, _, err := built(t, withBases(""), &Set{Source: source.Files{"kustomization.yaml": leadingTo(0)}})
	if err == nil || !strings.Contains(err.Error(), "more than 100 bases") {
		t.Errorf("got %v", err)
	}
}
