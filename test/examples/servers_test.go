package examples_test

import (
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"oras.land/oras-go/v2/registry/remote"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
	"github.com/kubewave/terraform-provider-component/test/servers/flux"
	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// servers serve the files of an example, by the name of their folder. Each function returns the URL
// for the variable with that name, or "" if there is none.
var servers = map[string]func(e *example, files map[string]string) string{
	"repository": serveRepository,
	"artifact":   serveArtifacts,
	"storage":    serveBucket,
	"website":    serveWebsite,
	"flux":       serveFlux,
}

// serve starts the servers that the example needs, and sets their variables.
func (e *example) serve() {
	e.t.Helper()
	for name, server := range servers {
		folder := filepath.Join(e.work, name)
		if info, err := os.Stat(folder); err != nil || !info.IsDir() {
			continue
		}
		if url := server(e, filesIn(e.t, folder)); url != "" {
			e.variables = append(e.variables, "-var="+name+"="+url)
		}
	}
}

// filesIn returns the files below a folder by their paths in it.
func filesIn(t *testing.T, folder string) map[string]string {
	t.Helper()
	files := map[string]string{}
	root := os.DirFS(folder)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(root, path)
		files[path] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// releases returns the files of each subfolder.
func releases(files map[string]string) map[string]map[string]string {
	releases := map[string]map[string]string{}
	for path, content := range files {
		release, name, _ := strings.Cut(path, "/")
		if releases[release] == nil {
			releases[release] = map[string]string{}
		}
		releases[release][name] = content
	}
	return releases
}

// listen serves HTTP until the test ends, and returns the URL.
func listen(t *testing.T, handler http.Handler) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

// serveRepository serves a git repository with a tag for each subfolder.
func serveRepository(e *example, files map[string]string) string {
	repository, tags := gitserver.New(e.t), releases(files)
	for _, tag := range slices.Sorted(maps.Keys(tags)) {
		repository.Tag("example.git", tag, repository.Commit("example.git", "main", tags[tag]))
	}
	return listen(e.t, repository) + "/example.git"
}

// serveArtifacts serves an OCI registry with a tag for each subfolder.
func serveArtifacts(e *example, files map[string]string) string {
	address := strings.TrimPrefix(listen(e.t, registry.New("", "")), "http://") + "/example"
	repository, err := remote.NewRepository(address)
	if err != nil {
		e.t.Fatal(err)
	}
	repository.PlainHTTP = true
	for tag, content := range releases(files) {
		if _, err := registry.Push(e.ctx, repository, content, tag); err != nil {
			e.t.Fatal(err)
		}
	}
	return "oci://" + address
}

// serveBucket serves the bucket manifests.
func serveBucket(e *example, files map[string]string) string {
	server, err := bucket.New("")
	for name, content := range files {
		if err == nil {
			err = server.Put(name, content)
		}
	}
	if err != nil {
		e.t.Fatal(err)
	}
	return listen(e.t, server)
}

// serveWebsite serves the files as they are.
func serveWebsite(e *example, _ map[string]string) string {
	return listen(e.t, http.FileServer(http.Dir(filepath.Join(e.work, "website"))))
}

// serveFlux creates the GitRepository shop in the namespace of the example, with the files as its artifact.
func serveFlux(e *example, files map[string]string) string {
	namespace := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": e.namespace}}}
	_, err := e.cluster.Dynamic.Resource(namespaces).Create(e.ctx, namespace, metav1.CreateOptions{})
	if err != nil {
		e.t.Fatal(err)
	}
	controller := flux.Start(e.t, e.cluster.Dynamic)
	artifact := controller.Publish(controller.URL, "main@sha1:"+strings.Repeat("1", 40), files)
	if err := controller.Ready(e.ctx, "GitRepository", e.namespace, "shop", artifact); err != nil {
		e.t.Fatal(err)
	}
	return ""
}
