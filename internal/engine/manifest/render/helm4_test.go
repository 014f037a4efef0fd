package render

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// printing returns a chart whose only object contains the value of an expression.
func printing(t *testing.T, expression, defaults string) spec.Input {
	t.Helper()
	return helmChart(t, map[string]string{
		"values.yaml": defaults, "templates/a.yaml": configMap("a") + "data: {a: {{ " + expression + " | quote }}}",
	})
}

func printed(t *testing.T, out *spec.Output) any {
	t.Helper()
	value, _ := jsonvalue.ValueAt(manifest(t, out, "ConfigMap/a").Object.Object, "/data/a")
	return value
}

func TestHelmVersions(t *testing.T) {
	for name, test := range map[string]struct{ expression, defaults, three, four string }{
		"templates see the version":         {`substr 0 2 .Capabilities.HelmVersion.Version`, "", "v3", "v4"},
		"Helm 4 drops null defaults":        {`toJson .Values`, "a: {b: null, c: 1}", `{"a":{"b":null,"c":1}}`, `{"a":{"c":1}}`},
		"Helm 4 reads all documents":        {`toJson .Values`, "a: 1\n---\nb: 2", `{"a":1}`, `{"a":1,"b":2}`},
		"both keep the suffix of a cluster": {`.Capabilities.KubeVersion.Version`, "", "v1.33.4-gke.1", "v1.33.4-gke.1"},
	} {
		t.Run(name, func(t *testing.T) {
			in := printing(t, test.expression, test.defaults)
			for version, want := range map[int]string{0: test.three, 3: test.three, 4: test.four} {
				in.Helm.Version, in.Release.KubeVersion = version, "1.33.4-gke.1"
				if got := printed(t, mustRender(t, in)); got != want {
					t.Errorf("version %d prints %q, want %q", version, got, want)
				}
			}
		})
	}
}

func TestHelm4KeepsGeneratedValues(t *testing.T) {
	in := printing(t, `print (randAlpha 20) (tpl "{{ uuidv4 }}" .)`, "")
	first := mustRender(t, in)
	in.Helm.Version, in.Generated = 4, first.Generated
	if got, want := printed(t, mustRender(t, in)), printed(t, first); got != want {
		t.Errorf("Helm 4 prints %q, want %q", got, want)
	}
}

// TestCorpusWithHelm4 compares public charts with the output of the program, like [TestCorpus].
func TestCorpusWithHelm4(t *testing.T) {
	corpus, _ := corpusFolders(t)
	helm := testneed.Program(t, "helm4")
	sample := []string{"bitnami-redis", "podinfo", "prometheus"}
	for _, entry := range corpusEntries(t) {
		if entry.Kind != "chart" || !testneed.IsLong() && !slices.Contains(sample, entry.Name) {
			continue
		}
		for _, build := range entry.Builds {
			t.Run(entry.Name+"/"+build.Variant, func(t *testing.T) {
				t.Parallel()
				build.checkHelm4(t, helm, corpus)
			})
		}
	}
}

func (b corpusBuild) checkHelm4(t *testing.T, helm, corpus string) {
	in := b.input(t, corpus)
	in.Helm.Version = 4
	var refusal strings.Builder
	command := exec.CommandContext(t.Context(), helm, b.Command[1:]...)
	command.Dir, command.Env, command.Stderr = corpus, []string{"HOME=" + t.TempDir()}, &refusal
	text, err := command.Output()
	if err != nil {
		_, reason, found := strings.Cut(refusal.String(), "Error: ")
		if !found {
			t.Fatalf("%v: %s", err, &refusal)
		}
		_, err := new(Renderer).Render(t.Context(), in)
		if problem := sameFailure("", reason, err); problem != nil {
			t.Error(problem)
		}
		return
	}
	b.expected = filepath.Join(t.TempDir(), "helm4.yaml")
	if err := os.WriteFile(b.expected, text, 0o600); err != nil {
		t.Fatal(err)
	}
	if problem := b.checkChart(t, in); problem != nil {
		t.Error(problem)
	}
}
