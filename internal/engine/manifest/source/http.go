package source

import (
	"bytes"
	"context"
	"fmt"
	"net/url"
	"path"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// HTTP is a file on a web server: an archive (.tar.gz or .zip), or a single file with manifests.
type HTTP struct {
	URL string
	// Digest is the expected digest of the file, "sha256:…". If it is empty, the current content is
	// used.
	Digest string
	// Headers are sent with each request. Secret headers belong in a [Registry].
	Headers map[string]string
	// DigestHeader is the name of a response header that changes with the content. RevisionHeader
	// is the name of the header with the revision for users. The default of both is ETag.
	DigestHeader, RevisionHeader string
	// Chart means that the file must be the archive of a Helm chart. Its folder is the root of the source.
	// Such a file can also be in a bucket.
	Chart  bool
	Access Downloader
	pin    Pin
}

// Load downloads and unpacks the file, if it has the expected digest.
func (h HTTP) Load(ctx context.Context) (*Artifact, error) {
	expected := h.expectedPin()
	if expected.Digest == "" {
		// Neither the configuration nor a plan has fixed the content, so use the current one.
		pin, err := h.Resolve(ctx)
		if err != nil {
			return nil, err
		}
		return h.At(pin).Load(ctx)
	}
	if h.Chart {
		return h.loadChart(ctx)
	}

	return loadOnce(ctx, h.URL+"@"+expected.Digest+" "+expected.Revision, func() (*Artifact, error) {
		content, err := h.Access.cached(h.contentKey(expected.Digest), func() ([]byte, error) { return h.fetch(ctx) })
		var files map[string]memfs.Node
		if err == nil {
			files, err = h.unpackContent(ctx, content)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", h.URL, err)
		}

		return &Artifact{
			FS:       treeOf(files),
			Packaged: isHelmPackage(content),
			URL:      h.URL,
			Revision: expected.Revision,
		}, nil
	})
}

// loadChart downloads and unpacks a chart. The revision of the artifact is the chart's version.
func (h HTTP) loadChart(ctx context.Context) (*Artifact, error) {
	// A chart at a URL cannot have verify, so it is refused if its registry block requires signatures.
	if err := h.Access.checkSignaturePolicy(h.URL, Verify{}); err != nil {
		return nil, fmt.Errorf("%s: %w", h.URL, err)
	}

	key := h.contentKey(h.expectedPin().Digest)
	return loadOnce(ctx, "chart "+key, func() (*Artifact, error) {
		archive, err := h.Access.cached(key, func() ([]byte, error) { return h.fetch(ctx) })
		if err != nil {
			return nil, fmt.Errorf("%s: %w", h.URL, err)
		}
		tree, chart, err := downloadedChart(ctx, archive)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", h.URL, err)
		}
		return &Artifact{FS: tree, Chart: true, URL: h.URL, Revision: chart.Version}, nil
	})
}

// expectedPin returns the expected content: that of the configuration, or that of the pin. It is the zero
// value for the current content of the URL.
func (h HTTP) expectedPin() Pin {
	if h.Digest != "" {
		return Pin{Revision: h.Digest, Digest: h.Digest}
	}
	return h.pin
}

// contentKey returns the key under which the cache has the file with a digest.
func (h HTTP) contentKey(digest string) string { return h.URL + "@" + digest }

// fetch downloads the file. It returns an error if the content is not the expected one.
func (h HTTP) fetch(ctx context.Context) ([]byte, error) {
	content, _, err := h.download(ctx)
	if err != nil {
		return nil, explainLostPin(h.pin, err)
	}

	switch digest := digestOf(content); {
	case digest == h.expectedPin().Digest:
		return content, nil
	case h.Digest == "":
		// The expected digest is that of the plan. The error says that the planned content is gone, so explainLostPin
		// adds the advice to plan again.
		changed := absentError(fmt.Sprintf("the file has changed: expected digest %s, got %s", h.pin.Digest, digest))
		return nil, explainLostPin(h.pin, changed)
	default:
		// The user has set the digest.
		return nil, fmt.Errorf("the file has changed: expected digest %s, got %s. To use the new file, set digest to %[2]s",
			h.Digest, digest)
	}
}

// With returns the download with settings for servers.
func (h HTTP) With(access Downloader) Source {
	h.Access = access
	return h
}

// unpackContent unpacks an archive, or returns a single file. It checks all names like those in a
// configuration.
func (h HTTP) unpackContent(ctx context.Context, content []byte) (files map[string]memfs.Node, err error) {
	switch {
	case bytes.HasPrefix(content, []byte("\x1f\x8b")):
		// These bytes begin a gzip file.
		files, err = unpack(ctx, bytes.NewReader(content))
	case bytes.HasPrefix(content, []byte("PK\x03\x04")), bytes.HasPrefix(content, []byte("PK\x05\x06")):
		// These bytes begin a ZIP file. The second ones are those of an empty one.
		files, err = unzip(ctx, content)
	default:
		files = map[string]memfs.Node{h.fileName(): memfs.File(content)}
	}
	if err != nil {
		return nil, err
	}
	return files, checkFiles(files)
}

// fileName returns the name for a single file with manifests. It only keeps the name in the URL if that has the
// extension of a manifest, because other files would not be rendered.
func (h HTTP) fileName() string {
	name := "manifests.yaml"
	if parsed, err := url.Parse(h.URL); err == nil {
		switch base := path.Base(parsed.Path); path.Ext(base) {
		case ".yaml", ".yml", ".json":
			name = base
		}
	}
	return name
}
