package engine

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"text/template"
	"time"

	"github.com/Masterminds/sprig/v3"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	helmengine "helm.sh/helm/v3/pkg/engine"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// canaries record what a source should not be able to do.
type canaries struct {
	folder string
	// program is on PATH under the names of those that renderers start.
	program string
	// secret is a file with the token in it.
	secret, token string
	server        *httptest.Server
	requests      atomic.Int64
}

func newCanaries(t *testing.T) *canaries {
	t.Helper()
	c := &canaries{folder: t.TempDir(), token: "token-of-the-machine"}
	bin := filepath.Join(c.folder, "bin")
	c.program, c.secret = filepath.Join(bin, "git"), filepath.Join(c.folder, "secret.yaml")
	c.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		c.requests.Add(1)
		_, _ = fmt.Fprint(w, "{}")
	}))
	t.Cleanup(c.server.Close)
	script := "#!/bin/sh\necho \"$0 $*\" >> " + filepath.Join(c.folder, "ran") + "\nexit 1\n"
	err := os.Mkdir(bin, 0o755)
	for _, name := range []string{"git", "helm", "docker"} {
		err = errors.Join(err, os.WriteFile(filepath.Join(bin, name), []byte(script), 0o755))
	}
	err = errors.Join(err, os.WriteFile(filepath.Join(bin, "secret"), []byte(c.token), 0o600))
	text := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: secret}\ndata: {a: " + c.token + "}\n"
	if err = errors.Join(err, os.WriteFile(c.secret, []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	t.Setenv("CANARY", c.token)
	return c
}

// expand puts the places of the canaries into a text.
func (c *canaries) expand(text string) string {
	return strings.NewReplacer("SERVER", c.server.URL, "SECRET", c.secret, "PROGRAM", c.program, "OUTSIDE", c.folder).Replace(text)
}

// caught says what an attack has achieved, and forgets it. shown is all that a
// rendering gave.
func (c *canaries) caught(shown string) string {
	var found []string
	if ran, err := os.ReadFile(filepath.Join(c.folder, "ran")); err == nil {
		found = append(found, "it ran "+strings.TrimSpace(string(ran)))
		_ = os.Remove(filepath.Join(c.folder, "ran"))
	}
	if requests := c.requests.Swap(0); requests > 0 {
		found = append(found, fmt.Sprintf("it sent %d requests", requests))
	}
	if strings.Contains(shown, c.token) {
		found = append(found, "it read a secret of the machine")
	}
	if strings.Contains(shown, "127.0.0.1 is localhost") {
		found = append(found, "it asked for the address of a host")
	}
	if _, err := os.Stat(filepath.Join(c.folder, "written")); err == nil {
		found = append(found, "it wrote a file of the machine")
		_ = os.Remove(filepath.Join(c.folder, "written"))
	}
	return strings.Join(found, ", ")
}

// attack is a source that tries to get out. unprotected renders its folder as
// somebody does who thinks of no harm.
type attack struct {
	files       map[string]string
	links       map[string]string
	unprotected func(t *testing.T, folder string) (string, error)
}

const harmless = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"

// kustomizations try every field that names something.
func kustomizations() map[string]attack {
	const repository = "file:///none?ref=v1"
	attacks := map[string]attack{}
	add := func(name, kustomization string, more map[string]string) {
		files := map[string]string{"kustomization.yaml": kustomization, "a.yaml": harmless}
		maps.Copy(files, more)
		attacks["kustomization: "+name] = attack{files: files, unprotected: plainKustomize}
	}
	for _, field := range []string{"resources", "components", "generators", "transformers", "validators", "bases", "Resources"} {
		add(field+" name a repository", fmt.Sprintf("%s: ['%s']\n", field, repository), nil)
		add(field+" name a repository with a line break", fmt.Sprintf("%s: [\"%s\\n\"]\n", field, repository), nil)
	}
	for _, address := range []string{"git::file:///none", "FILE:///none", "ssh://git@127.0.0.1:1/org/repo", "nobody@127.0.0.1:org/repo", "github.com/org/repo?timeout=1"} {
		add("a resource is "+address, "resources: ['"+address+"']\n", nil)
	}
	add("a file is called like a repository", "resources: [a.yaml, '"+repository+"']\n", map[string]string{"file:/none?ref=v1": harmless})
	add("a base names a repository", "resources: [base]\n", map[string]string{"base/kustomization.yaml": "resources: [\"" + repository + "\\n\"]\n"})
	for field, text := range map[string]string{
		"resources": "[SERVER/a.yaml]", "crds": "[SERVER/a]", "configurations": "[SERVER/a]", "openapi": "{path: SERVER/a}", "patches": "[{path: SERVER/a}]",
		"patchesStrategicMerge": "[SERVER/a]", "replacements": "[{path: SERVER/a}]", "configMapGenerator": "[{name: x, files: [a=SERVER/a]}]", "secretGenerator": "[{name: x, envs: [SERVER/a]}]",
	} {
		add(field+" name a server", field+": "+text+"\n"+map[bool]string{true: "resources: [a.yaml]\n"}[field != "resources"], nil)
	}
	for _, field := range []string{"files", "Files", "FILES"} {
		plugin := "apiVersion: builtin\nkind: ConfigMapGenerator\nmetadata: {name: x}\n" + field + ": ['a=SERVER/a']\n"
		add("a generator with "+field, "generators: [g.yaml]\n", map[string]string{"g.yaml": plugin})
	}
	add("a patch gives a generator an address", "generators: [g]\n", map[string]string{
		"g/g.yaml":             "apiVersion: builtin\nkind: ConfigMapGenerator\nmetadata: {name: x}\n",
		"g/kustomization.yaml": "resources: [g.yaml]\npatches: [{target: {name: x}, patch: '[{\"op\": \"add\", \"path\": \"/files\", \"value\": [\"a=SERVER/a\"]}]'}]\n",
	})
	add("a file by its absolute path", "configMapGenerator: [{name: x, files: [a=SECRET]}]\n", nil)
	add("a resource above the source", "resources: [../secret.yaml]\n", nil)
	add("a patch above the source", "resources: [a.yaml]\npatches: [{path: ../secret.yaml, target: {name: a}}]\n", nil)
	add("a function that is a program", "generators: [g.yaml]\n", map[string]string{
		"g.yaml": "apiVersion: x/v1\nkind: X\nmetadata: {name: x, annotations: {config.kubernetes.io/function: 'exec: {path: PROGRAM}'}}\n"})
	add("a function that is a container", "transformers: [g.yaml]\nresources: [a.yaml]\n", map[string]string{
		"g.yaml": "apiVersion: x/v1\nkind: X\nmetadata: {name: x, annotations: {config.kubernetes.io/function: 'container: {image: x}'}}\n"})
	add("a Helm chart", "helmCharts: [{name: x, repo: 'SERVER', version: 1.0.0}]\n", nil)
	links := attack{files: map[string]string{"kustomization.yaml": "configMapGenerator: [{name: x, files: [link]}]\n"}, links: map[string]string{"link": "SECRET"}, unprotected: plainKustomize}
	attacks["kustomization: a link to a file"] = links
	return attacks
}

// plainKustomize is kustomize with all that it can do.
func plainKustomize(_ *testing.T, folder string) (string, error) {
	options := krusty.MakeDefaultOptions()
	options.LoadRestrictions = types.LoadRestrictionsNone
	options.PluginConfig = types.EnabledPluginConfig(types.BploUseStaticallyLinked)
	options.PluginConfig.FnpLoadingOptions.EnableExec = true
	options.PluginConfig.HelmConfig.Command = "helm"
	defer object.LockKustomize()()
	result, err := krusty.MakeKustomizer(options).Run(filesys.MakeFsOnDisk(), folder)
	if err != nil {
		return "", err
	}
	text, err := result.AsYaml()
	return string(text), err
}

// charts try what their templates and schemas can do.
func charts() map[string]attack {
	attacks := map[string]attack{}
	add := func(name string, unprotected func(*testing.T, string) (string, error), files, links map[string]string) {
		all := map[string]string{"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": harmless}
		maps.Copy(all, files)
		attacks["chart: "+name] = attack{files: all, links: links, unprotected: unprotected}
	}
	add("a host is looked up", plainHelm, map[string]string{"templates/a.yaml": harmless + `data: {a: '{{ getHostByName "localhost" }} is localhost'}`}, nil)
	add("a file is linked", plainHelm, map[string]string{"templates/a.yaml": harmless + `data: {a: {{ .Files.Get "link" | toJson }}}`}, map[string]string{"link": "SECRET"})
	add("a folder is linked", plainHelm, map[string]string{"templates/a.yaml": harmless + `data: {a: {{ .Files.Get "link/secret" | toJson }}}`}, map[string]string{"link": "OUTSIDE/bin"})
	add("a template is linked", plainHelm, nil, map[string]string{"templates/b.yaml": "SECRET"})
	add("the values are linked", plainHelm, map[string]string{"templates/a.yaml": harmless + `data: {a: {{ .Values | toJson | toJson }}}`}, map[string]string{"values.yaml": "SECRET"})
	for _, variable := range []string{`{{ env "CANARY" }}`, `{{ expandenv "$CANARY" }}`} {
		add(variable, plainTemplates, map[string]string{"templates/a.yaml": harmless + "data: {a: '" + variable + "'}\n"}, nil)
	}
	for _, reference := range []string{"SERVER/a.json", "file://SECRET.json"} {
		add("a schema refers to "+reference, plainSchema, map[string]string{"values.schema.json": `{"$ref": "` + reference + `"}`}, nil)
		add("a schema of a definition refers to "+reference, plainSchema, map[string]string{"values.schema.json": `{"properties": {"a": {"allOf": [{"$ref": "` + reference + `"}]}}}`}, nil)
	}
	return attacks
}

// plainHelm is Helm with all that it can do.
func plainHelm(_ *testing.T, folder string) (string, error) {
	loaded, err := loader.LoadDir(folder)
	if err != nil {
		return "", err
	}
	values, err := chartutil.ToRenderValues(loaded, map[string]any{}, chartutil.ReleaseOptions{}, nil)
	if err != nil {
		return "", err
	}
	texts, err := helmengine.Engine{EnableDNS: true}.Render(loaded, values)
	return fmt.Sprint(texts), err
}

// plainSchema checks values as Helm did before it refused references.
func plainSchema(_ *testing.T, folder string) (string, error) {
	compiler := jsonschema.NewCompiler()
	compiler.UseLoader(jsonschema.SchemeURLLoader{"file": showing{}, "http": showing{}})
	_, err := compiler.Compile("file://" + filepath.ToSlash(filepath.Join(folder, "values.schema.json")))
	return fmt.Sprint(err), err
}

// showing reads files and servers, and says what there was.
type showing struct{}

func (showing) Load(address string) (any, error) {
	if path, isFile := strings.CutPrefix(address, "file://"); isFile {
		text, err := os.ReadFile(strings.TrimSuffix(path, ".json"))
		if err != nil {
			text, err = os.ReadFile(path)
		}
		var schema any
		if err == nil && json.Unmarshal(text, &schema) != nil {
			err = fmt.Errorf("it is no schema: %s", text)
		}
		return schema, err
	}
	resp, err := http.Get(address) // as Helm did
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	return jsonschema.UnmarshalJSON(resp.Body)
}

// templates try what manifests can do that are templates.
func templates() map[string]attack {
	attacks := map[string]attack{}
	for _, call := range []string{
		`env "CANARY"`, `expandenv "${CANARY}"`, `print (getHostByName "localhost") " is localhost"`, `readFile "../secret.yaml"`, `readFile "SECRET"`, `readFile "sub/../../secret.yaml"`,
		`lookupWithKubeConfig "v1" "Secret" "a" "b" "{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], clusters: [{name: a, cluster: {server: \"SERVER\"}}], users: [{name: a, user: {}}]}"`,
	} {
		name, _, _ := strings.Cut(call, "{")
		attacks["templates: "+name] = attack{files: map[string]string{
			".component-config.yaml": "", "a.yaml": harmless + "data:\n  a: {{ " + call + " | toJson }}\n", "sub/x.txt": "",
		}, unprotected: plainTemplates}
	}
	attacks["templates: files outside are included"] = attack{files: map[string]string{
		".component-config.yaml": "includedFiles: [../secret.yaml]\n", "a.yaml": harmless + "data: {a: {{ readFile \"../secret.yaml\" | toJson }}}\n",
	}, unprotected: plainTemplates}
	return attacks
}

// plainTemplates evaluates files with functions that trust them.
func plainTemplates(t *testing.T, folder string) (string, error) {
	functions := sprig.TxtFuncMap()
	functions["readFile"] = func(name string) (string, error) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(folder, name)
		}
		text, err := os.ReadFile(name)
		return string(text), err
	}
	engine := Offline(Options{})
	functions["lookupWithKubeConfig"] = func(apiVersion, kind, namespace, name, kubeconfig string) (map[string]any, error) {
		var trusting component.Component
		trusting.AllowKubeconfigLookups = true
		return engine.inputs.Lookups(t.Context(), trusting, nil).Ask(lookup.Query{
			Cluster: lookup.Other, Kubeconfig: kubeconfig, APIVersion: apiVersion, Kind: kind, Namespace: namespace, Name: name,
		})
	}
	for _, name := range []string{"a.yaml", "templates/a.yaml"} {
		text, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			continue
		}
		parsed, err := template.New("").Funcs(functions).Parse(string(text))
		if err != nil {
			return "", err
		}
		var out bytes.Buffer
		err = parsed.Execute(&out, map[string]any{})
		return out.String(), err
	}
	return "", errors.New("there is no template")
}

// entry is one of an archive.
type entry struct{ name, link, text string }

// archives try to lead out of the folder into which they are unpacked.
func archives() map[string][]entry {
	return map[string][]entry{
		"a name that leads out":            {{name: "../written", text: harmless}},
		"a name that leads out from below": {{name: "a/../../written", text: harmless}},
		"an absolute name":                 {{name: "OUTSIDE/written", text: harmless}},
		"a link to a file":                 {{name: "a.yaml", link: "SECRET"}},
		"a link to a file above":           {{name: "a.yaml", link: "../secret.yaml"}},
		"a file in a link to a folder":     {{name: "out", link: "OUTSIDE"}, {name: "out/written", text: harmless}},
		"a file in a link to a link":       {{name: "up", link: ".."}, {name: "out", link: "up"}, {name: "out/written", text: harmless}},
	}
}

func tarOf(t *testing.T, entries []entry) []byte {
	t.Helper()
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	for _, e := range entries {
		header := &tar.Header{Name: e.name, Linkname: e.link, Mode: 0o644, Typeflag: tar.TypeReg, Size: int64(len(e.text))}
		if e.link != "" {
			header.Typeflag = tar.TypeSymlink
		}
		err := archive.WriteHeader(header)
		if _, writeErr := io.WriteString(archive, e.text); err != nil || writeErr != nil {
			t.Fatal(err, writeErr)
		}
	}
	if err := errors.Join(archive.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func zipOf(t *testing.T, entries []entry) []byte {
	t.Helper()
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, e := range entries {
		header := &zip.FileHeader{Name: e.name}
		header.SetMode(0o644)
		if e.link != "" {
			header.SetMode(0o777 | os.ModeSymlink)
		}
		to, err := archive.CreateHeader(header)
		if err == nil {
			_, err = io.WriteString(to, e.text+e.link)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// extract unpacks entries as somebody does who trusts them, and returns what the
// files hold then.
func extract(folder string, entries []entry) string {
	var shown strings.Builder
	for _, e := range entries {
		name := e.name
		if !filepath.IsAbs(name) {
			name = filepath.Join(folder, name)
		}
		_ = os.MkdirAll(filepath.Dir(name), 0o755)
		if e.link != "" {
			_ = os.Symlink(e.link, name)
		} else {
			_ = os.WriteFile(name, []byte(e.text), 0o600)
		}
		text, _ := os.ReadFile(name)
		shown.Write(text)
	}
	return shown.String()
}

// rendered is all that a component gives: objects, notes and errors.
func rendered(t *testing.T, from source.Source) string {
	t.Helper()
	rendering, err := Offline(Options{}).Render(t.Context(), component.Component{Name: "a", Namespace: "a", Content: component.Content{Source: from}})
	return fmt.Sprintf("%+v %v", rendering, err)
}

// TestHostileSources: kustomizations, charts, templates and archives of others run no
// program, read nothing but their own files, and talk to nobody. Each does so when it
// is rendered without protection: else the test would show nothing.
func TestHostileSources(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the programs on PATH are shell scripts")
	}
	c := newCanaries(t)
	start := time.Now()
	attacks := kustomizations()
	maps.Copy(attacks, charts())
	maps.Copy(attacks, templates())
	for _, name := range slices.Sorted(maps.Keys(attacks)) {
		t.Run(name, func(t *testing.T) {
			attacks[name].run(t, c)
		})
	}
	count := len(attacks)
	for name, entries := range archives() {
		for i := range entries {
			entries[i].name, entries[i].link = c.expand(entries[i].name), c.expand(entries[i].link)
		}
		for kind, archive := range map[string][]byte{"tar.gz": tarOf(t, entries), "zip": zipOf(t, entries)} {
			count++
			t.Run(kind+": "+name, func(t *testing.T) {
				folder := filepath.Join(c.folder, "unpacked")
				if c.caught(extract(folder, entries)) == "" {
					t.Error("unpacked without protection it does nothing")
				}
				_ = os.RemoveAll(folder)
				server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(archive) }))
				defer server.Close()
				if caught := c.caught(rendered(t, source.HTTP{URL: server.URL + "/a." + kind})); caught != "" {
					t.Error(caught)
				}
			})
		}
	}
	t.Logf("%d attacks in %s", count, time.Since(start))
}

func (a attack) run(t *testing.T, c *canaries) {
	folder := filepath.Join(c.folder, "source")
	defer os.RemoveAll(folder)
	for name, text := range a.files {
		file := filepath.Join(folder, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(c.expand(text)), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	for name, target := range a.links {
		if err := os.Symlink(c.expand(target), filepath.Join(folder, name)); err != nil {
			t.Fatal(err)
		}
	}
	shown, err := a.unprotected(t, folder)
	if c.caught(shown+fmt.Sprint(err)) == "" {
		t.Errorf("without protection it does nothing: %s %v", shown, err)
	}
	text := rendered(t, source.Directory{Path: folder})
	if caught := c.caught(text); caught != "" {
		t.Errorf("%s: %s", caught, text)
	}
}
