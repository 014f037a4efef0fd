package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/opencontainers/go-digest"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// FluxArtifact is the archive in which Flux's source-controller stores the files of a source
// (sources.md).
//
// Archives of Flux are first fetched from the address in the Flux object, which only works inside
// the cluster. If that fails, the provider fetches them through the API server. Outside the
// cluster, any server may answer under this name. So the provider accepts only an archive with the
// right digest.
type FluxArtifact struct {
	// Object is the name of the source. Revision is the revision of its content, such as
	// "main@sha1:…" or the version of a chart.
	Object, Revision string
	// Digest is the digest of the archive: "sha256:…", or with another algorithm if the controller
	// is configured for it.
	Digest string
	// Chart means that the archive contains a Helm chart.
	Chart bool
	// Cache stores the archive; nil for no cache.
	Cache *Cache
	// Locate returns the current location of the archive. It is only called if the cache does not
	// contain the archive.
	Locate func(ctx context.Context) (FluxPlace, error)
}

// FluxPlace is the location of an archive.
type FluxPlace struct {
	URL string
	// Through downloads at most limit bytes through the API server. It is nil if the URL does not
	// belong to a Service.
	Through func(ctx context.Context, limit int64) ([]byte, error)
}

// download fetches the archive from its URL.
func (p FluxPlace) download(ctx context.Context) ([]byte, error) {
	archive, err := Downloader{namedByThirdParty: true}.fetch(ctx, p.URL, p.URL, maxArchive)
	if unknown, ok := errors.AsType[unknownAuthorityError](err); ok {
		// No registry block applies to this download, so the advice would not work.
		return nil, unknown.cause
	}
	return archive, err
}

// serviceTimeout is the timeout for a direct connection to a Service. Outside the cluster, its
// address does not work, and some networks silently drop the packets.
const serviceTimeout = 10 * time.Second

// Load downloads and unpacks the archive, if it has the expected digest.
func (f FluxArtifact) Load(ctx context.Context) (*Artifact, error) {
	return loadOnce(ctx, f.Object+"@"+f.Revision+"@"+f.Digest, func() (*Artifact, error) {
		downloader := Downloader{Cache: f.Cache}
		archive, err := downloader.cached("flux "+f.Digest, func() ([]byte, error) { return f.fetch(ctx) })
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Object, err)
		}
		files, err := f.unpackArchive(ctx, archive)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Object, err)
		}

		return &Artifact{
			FS:            treeOf(files),
			Chart:         f.Chart,
			URL:           "flux:" + f.Object,
			Revision:      f.Revision,
			ArchiveDigest: f.Digest,
		}, nil
	})
}

// unpackArchive returns the files of the archive. Those of a chart lose their top-level folder.
func (f FluxArtifact) unpackArchive(ctx context.Context, archive []byte) (map[string]memfs.Node, error) {
	if f.Chart {
		return unpackChart(ctx, bytes.NewReader(archive))
	}
	files, err := unpack(ctx, bytes.NewReader(archive))
	if err != nil {
		return nil, err
	}
	return files, checkFiles(files)
}

// fetch downloads the archive from its URL or, if that fails, through the API server. Outside the
// cluster, any server may answer at the name of a Service, so only the digest proves that the file
// is the archive.
func (f FluxArtifact) fetch(ctx context.Context) ([]byte, error) {
	place, err := f.Locate(ctx)
	if err != nil {
		return nil, err
	}

	if place.Through == nil {
		// The URL is not that of a Service, so the API server offers no second way.
		archive, err := f.checkDigest(place.download(ctx))
		if err != nil {
			return nil, fmt.Errorf("the archive %s cannot be downloaded: %w", place.URL, err)
		}
		return archive, nil
	}

	directCtx, cancel := context.WithTimeout(ctx, serviceTimeout)
	defer cancel()
	archive, directErr := f.checkDigest(place.download(directCtx))
	if directErr == nil {
		return archive, nil
	}

	archive, err = f.checkDigest(place.Through(ctx, maxArchive))
	if err != nil {
		return nil, fmt.Errorf("the archive %s can be downloaded neither directly (%w) nor through the API server: %w. "+
			"If neither gets an answer, Flux's NetworkPolicy allow-egress may be the cause: it only admits pods of Flux's namespace. "+
			"Add a NetworkPolicy that lets the API server or this machine reach port 9090 of source-controller",
			place.URL, directErr, err)
	}
	return archive, nil
}

// checkDigest takes the result of a download, and returns its content if that has the digest of the archive.
func (f FluxArtifact) checkDigest(content []byte, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	expected, err := digest.Parse(f.Digest)
	if err != nil {
		return nil, fmt.Errorf("the digest %q cannot be checked: %w", f.Digest, err)
	}
	if actual := expected.Algorithm().FromBytes(content); actual != expected {
		return nil, fmt.Errorf("the file on the server has the wrong digest: expected %s, got %s", expected, actual)
	}
	return content, nil
}
