// Package registry runs an OCI registry inside a test: the one of go-containerregistry, which keeps
// its content in memory.
package registry

import (
	"context"
	"io"
	"log"
	"maps"
	"net/http"
	"slices"

	"github.com/google/go-containerregistry/pkg/registry"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"
)

// New returns a registry. It asks for a password when user is not empty.
func New(user, password string) http.Handler {
	open := registry.New(registry.Logger(log.New(io.Discard, "", 0)), registry.WithReferrersSupport(true))
	if user == "" {
		return open
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if name, given, ok := r.BasicAuth(); !ok || name != user || given != password {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			http.Error(w, `{"errors":[{"code":"UNAUTHORIZED","message":"authentication required"}]}`, http.StatusUnauthorized)
			return
		}
		open.ServeHTTP(w, r)
	})
}

// Push pushes manifests as `oras push` does, gives the artifact tags, and returns its digest.
func Push(ctx context.Context, repository *remote.Repository, files map[string]string, tags ...string) (string, error) {
	var layers []ocispec.Descriptor
	for _, name := range slices.Sorted(maps.Keys(files)) {
		layer, err := oras.PushBytes(ctx, repository, "application/yaml", []byte(files[name]))
		if err != nil {
			return "", err
		}
		layer.Annotations = map[string]string{ocispec.AnnotationTitle: name}
		layers = append(layers, layer)
	}
	manifest, err := oras.PackManifest(ctx, repository, oras.PackManifestVersion1_1, "application/vnd.example", oras.PackManifestOptions{Layers: layers})
	for _, tag := range tags {
		if err == nil {
			err = repository.Tag(ctx, manifest, tag)
		}
	}
	return manifest.Digest.String(), err
}
