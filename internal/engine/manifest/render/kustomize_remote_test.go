package render

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// fileServer serves manifests by http and counts its answers.
func fileServer(t *testing.T) (address string, answers *atomic.Int64) {
	t.Helper()
	answers = &atomic.Int64{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answers.Add(1)
		texts := map[string]string{
			"/a.yaml": configMapOf("a", "  a: b\n") + "---\n" + configMapOf("b", "  a: b\n"), "/page": "<html></html>\n",
			"/number.yaml": configMapOf("n", "  a: 1\n"),
		}
		text, ok := texts[r.URL.Path]
		if !ok {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write([]byte(text))
	}))
	t.Cleanup(server.Close)
	return server.URL, answers
}

func TestRemoteResources(t *testing.T) {
	address, answers := fileServer(t)
	in := files(t, map[string]string{
		"kustomization.yaml": "# a comment\nresources:\n- base\n- \"" + address +
			"/a.yaml?token=secret\" # remote\n- own.yaml\nnamePrefix: x-\npatches: [{target: {name: a}, patch: '[{\"op\": \"add\", \"path\": " +
			"\"/data/c\", \"value\": \"d\"}]'}]\n",
		"own.yaml":                configMapOf("own", "  a: b\n"),
		"base/kustomization.yaml": "resources: [a.yaml]\n", "base/a.yaml": configMapOf("base", "  a: b\n"),
	})
	in.Fetch = source.Fetch
	out := mustRender(t, in)
	want := []string{
		"ConfigMap/x-base from base/a.yaml, document 1, line 1", "ConfigMap/x-a from " + address + "/a.yaml, document 1, line 1",
		"ConfigMap/x-b from " + address + "/a.yaml, document 2, line 8", "ConfigMap/x-own from own.yaml, document 1, line 1",
	}
	if diff := cmp.Diff(want, ids(out.Manifests)); diff != "" {
		t.Errorf("manifests (-want +got):\n%s", diff)
	}
	if answers.Load() != 1 {
		t.Errorf("the server was asked %d times", answers.Load())
	}
	in.Fetch = nil
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, "is a remote file, which cannot be read during rendering. Copy it into the source, or set allow_remote_bases = true")
}

func TestRemoteRefusals(t *testing.T) {
	address, answers := fileServer(t)
	in := files(t, map[string]string{"kustomization.yaml": strings.ReplaceAll(`
resources:
- HOST/none.yaml?token=secret
- HOST/page
- https://github.com/org/repo//base?ref=v1
- https://example.org/repo.git
- HOST/_git/repo
- git@example.org:org/repo
- http://[::1/a.yaml
- http://127.0.0.1:1/a.yaml
components:
- HOST/a.yaml
patches:
- path: HOST/a.yaml
`, "HOST", address)})
	in.Fetch = source.Fetch
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err,
		`resources: "`+address+`/none.yaml" cannot be read: the server returned 404 Not Found`,
		address+"/page, document 1, line 1: the document is not a Kubernetes object (not a map)",
		`resources: "https://github.com/org/repo//base?ref=v1" is a remote repository, which cannot be read during rendering`,
		`resources: "https://example.org/repo.git" is a remote repository`,
		`/_git/repo" is a remote repository`,
		`resources: "git@example.org:org/repo" is a remote repository`,
		`resources: "the address" cannot be read: the URL is not valid`,
		`resources: "http://127.0.0.1:1/a.yaml" cannot be read: dial tcp`,
		"because allow_remote_bases only applies to resources",
		"because allow_remote_bases only applies to resources",
	)
	if answers.Load() != 2 {
		t.Errorf("the server was asked %d times", answers.Load())
	}
}

// TestRemoteProblems: problems of fetched objects name the address.
func TestRemoteProblems(t *testing.T) {
	address, _ := fileServer(t)
	in := files(t, map[string]string{"kustomization.yaml": "resources: [" + address + "/number.yaml]\n"})
	in.Fetch = source.Fetch
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, "ConfigMap/n, from "+address+`/number.yaml, document 1, line 1: data: the value of "a" must be a string`)
}
