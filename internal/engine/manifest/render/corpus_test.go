package render

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// corpusEntry is one item of the corpus' index.json.
type corpusEntry struct {
	Name   string
	Kind   string
	Builds []corpusBuild
}

type corpusBuild struct {
	Variant               string
	Command               []string
	Expected              string
	Deterministic         bool
	Error                 string
	NondeterministicPaths []string `json:"nondeterministic_paths"`
	Kube124               any      `json:"kube_1_24"`
	IsUpgrade             any      `json:"is_upgrade"`
	expected              string
}

// corpusFolders returns the folders of the corpus and of its expected objects.
func corpusFolders(t testing.TB) (corpus, expected string) {
	t.Helper()
	corpus = testcorpus.Folder(t)
	expected = os.Getenv("COMPONENT_CORPUS_EXPECTED")
	if expected == "" {
		expected = filepath.Join(filepath.Dir(corpus), "corpus-expected")
	}
	return corpus, expected
}

func corpusEntries(t testing.TB) []corpusEntry {
	t.Helper()
	var entries []corpusEntry
	if err := json.Unmarshal(testcorpus.Index, &entries); err != nil {
		t.Fatal(err)
	}
	return entries
}

// tally counts the builds of a corpus by what they should do.
type tally struct {
	mutex       sync.Mutex
	want, right map[string]int
}

func (c *tally) count(kind string, right bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.want[kind]++
	if right {
		c.right[kind]++
	}
}

// TestCorpus renders public charts, kustomizations and manifests and compares
// the objects with what helm and kustomize print for them. Both sides are read
// by the same YAML reader and normalised (status and fields of the server
// dropped, Secrets in one form, our own labels stripped); hooks are compared
// before they get our annotations. Nothing else is changed. Where the reference
// holds what we refuse (two contents of an object, an encrypted Secret), the objects must
// be equal and the rendering must be refused for just that.
func TestCorpus(t *testing.T) {
	corpus, expected := corpusFolders(t)
	entries := corpusEntries(t)
	counts := &tally{want: map[string]int{}, right: map[string]int{}}
	lines := make([]string, len(entries))
	t.Run("entries", func(t *testing.T) {
		for i, entry := range entries {
			t.Run(entry.Name, func(t *testing.T) {
				t.Parallel()
				var results []string
				for _, build := range entry.Builds {
					build.expected = filepath.Join(expected, build.Expected)
					results = append(results, entry.check(t, corpus, build, counts))
				}
				lines[i] = fmt.Sprintf("%s %s: %s", entry.Kind, entry.Name, strings.Join(results, ", "))
			})
		}
	})
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" }) // left out with -run
	t.Log(strings.Join(lines, "\n"))
	for _, kind := range slices.Sorted(maps.Keys(counts.want)) {
		t.Logf("corpus: %d of %d %s", counts.right[kind], counts.want[kind], kind)
	}
}

// check runs one build and returns its result in a word.
func (e corpusEntry) check(t *testing.T, corpus string, build corpusBuild, counts *tally) string {
	var problem error
	kind := "deterministic builds equal"
	switch {
	case build.Variant == "helm-chart-inflation":
		// The reference was recorded without --enable-helm.
		kind = "builds with helmCharts rendered"
		manifest(t, mustRender(t, build.input(t, corpus)), "ConfigMap/my-map")
	case build.Variant == "load-restrictor":
		// Kustomize refuses a file above the folder, unless it has the flag of this other variant.
		build.expected = strings.Replace(build.expected, ".error.txt", "-none.yaml", 1)
		problem = build.checkKustomization(t, build.input(t, corpus))
	case build.Error != "":
		kind = "builds that must fail do, and say why"
		_, err := new(Renderer).Render(t.Context(), build.input(t, corpus))
		problem = sameFailure(build.Variant, build.Error, err)
	case e.Kind == "manifests":
		problem = build.checkManifests(t, os.DirFS(filepath.Join(corpus, "manifests", e.Name, "files")))
	case e.Kind == "chart":
		if !build.Deterministic {
			kind = "nondeterministic builds recognised, and equal with stored values"
		}
		in := build.input(t, corpus)
		if testneed.IsLong() {
			in.Files.FS = withGeneratingFile(t, in.Files.FS)
		}
		problem = build.checkChart(t, in)
	default:
		problem = build.checkKustomization(t, build.input(t, corpus))
	}
	counts.count(kind, problem == nil)
	if problem != nil {
		t.Errorf("%s: %v", build.Variant, problem)
		return build.Variant + " WRONG"
	}
	build.checkOtherCluster(t, corpus, counts)
	return build.Variant
}

// withGeneratingFile adds a file with which all templates of a chart are rewritten, like those with
// random values. The objects must stay the same.
func withGeneratingFile(t *testing.T, chart fs.FS) fs.FS {
	contents := map[string][]byte{"generating.txt": []byte("{{ uuidv4 }}")}
	err := fs.WalkDir(chart, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			contents[name], err = fs.ReadFile(chart, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return memfs.New(contents)
}

// checkOtherCluster renders for an old cluster and as an upgrade, where the
// index knows that helm fails then.
func (b corpusBuild) checkOtherCluster(t *testing.T, corpus string, counts *tally) {
	others := map[string]any{"v1.24.0": b.Kube124, "": b.IsUpgrade}
	for version, result := range others {
		want, _ := result.(string)
		if !strings.HasPrefix(want, "fails: ") {
			continue
		}
		in := b.input(t, corpus)
		if version != "" {
			in.Release.KubeVersion = version
		} else {
			in.Release.IsInstall = false
		}
		_, err := new(Renderer).Render(t.Context(), in)
		problem := sameFailure("", strings.TrimPrefix(want, "fails: "), err)
		counts.count("builds that must fail do, and say why", problem == nil)
		if problem != nil {
			t.Errorf("%s: %v", b.Variant, problem)
		}
	}
}

// input reads what a command line of helm or kustomize says.
func (b corpusBuild) input(t testing.TB, corpus string) spec.Input {
	t.Helper()
	if b.Command[0] == "kustomize" {
		return b.kustomizeInput(t, corpus)
	}
	in := spec.Input{
		Release: spec.Release{Name: b.Command[2], IsInstall: true, Revision: 1, APIVersions: helm.DefaultAPIVersions()},
		Files:   spec.Files{Chart: true},
	}
	in.Files.FS = needed(t, source.HelmChart{Path: filepath.Join(corpus, b.Command[3])}, ".")
	for i := 4; i < len(b.Command); i += 2 {
		if b.Command[i] == "--include-crds" {
			break
		}
		argument := b.Command[i+1]
		switch b.Command[i] {
		case "-n":
			in.Release.Namespace = argument
		case "--kube-version":
			in.Release.KubeVersion = argument
		case "--api-versions":
			in.Release.APIVersions = append(in.Release.APIVersions, argument)
		case "-f":
			in.Values = readValues(t, filepath.Join(corpus, argument))
		default:
			t.Fatalf("unknown argument %q", b.Command[i])
		}
	}
	return in
}

// kustomizeInput takes the folder that the corpus unpacked of a repository as
// the source, and the folder that is built as the path in it.
func (b corpusBuild) kustomizeInput(t testing.TB, corpus string) spec.Input {
	parts := strings.SplitN(b.Command[2], "/", 4) // kustomizations/NAME/tree/PATH
	in := spec.Input{Release: spec.Release{Name: "demo", Namespace: "demo"}, Files: spec.Files{Path: parts[3]}}
	in.Files.FS = needed(t, source.Directory{Path: filepath.Join(corpus, parts[0], parts[1], parts[2])}, in.Files.Path)
	return in
}

func load(t testing.TB, from source.Source) fs.FS {
	t.Helper()
	artifact, err := from.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return artifact.FS
}

// needed returns only the files that the provider selects for a path.
func needed(t testing.TB, from source.Source, path string) fs.FS {
	t.Helper()
	all := load(t, from)
	needs, err := Needs(spec.Input{Files: spec.Files{FS: all, Path: path}})
	if err != nil {
		t.Fatal(err)
	}
	selection, err := source.Select(t.Context(), &source.Artifact{FS: all}, needs, nil)
	if err != nil {
		t.Fatal(err)
	}
	return selection.FS
}
