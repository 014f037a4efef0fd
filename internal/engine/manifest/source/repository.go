package source

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	repo "helm.sh/helm/v4/pkg/repo/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// RepositoryChart is a Helm chart in a repository, or in an OCI registry.
type RepositoryChart struct {
	// Repository is the URL of the repository, or the part of an oci:// reference before the name
	// of the chart.
	Repository, Name string
	// Version is a version or a range of versions, which selects the highest one.
	Version string
	// Installed is the version to use if Version is empty. Without both, the latest one is used.
	Installed string
	// Digest is that of the manifest in an OCI registry; empty to find it by the version.
	Digest string
	Verify Verify
	Access Downloader
	pin    Pin
}

// String returns the name of the chart, for messages.
func (c RepositoryChart) String() string {
	parts := []string{"chart", c.Name, c.Version, c.Digest, "of", c.Repository}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " ")
}

// wantedVersion returns the version or the range to look for.
func (c RepositoryChart) wantedVersion() string { return cmp.Or(c.Version, c.Installed, "*") }

// With returns the chart with settings for servers.
func (c RepositoryChart) With(access Downloader) Source {
	c.Access = access
	return c
}

// Reference returns the chart with its version. Even an exact version can be published again.
func (c RepositoryChart) Reference() Reference {
	return Reference{Name: object.StripCredentials(c.String()), Loose: c.Digest == "" && !isExact(c.wantedVersion())}
}

// At returns the chart at a pin.
func (c RepositoryChart) At(pin Pin) Source {
	c.pin = pin
	return c
}

// Resolve returns the current version with its digest. This is the digest of the archive or, in an
// OCI registry, of the manifest.
func (c RepositoryChart) Resolve(ctx context.Context) (Pin, error) {
	find := c.resolveInIndex
	if c.isOCI() {
		find = c.resolveInRegistry
	}
	version, digest, err := find(ctx)
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", c, err)
	}
	return Pin{Reference: c.Reference().Name, Revision: version, Digest: digest}, nil
}

func (c RepositoryChart) isOCI() bool { return strings.HasPrefix(c.Repository, ociScheme) }

// address returns the address of the chart without its version, and without a query.
func (c RepositoryChart) address() string {
	repository, _, _ := strings.Cut(c.Repository, "?")
	return strings.TrimSuffix(repository, "/") + "/" + c.Name
}

// Load downloads the chart. It checks the signature and the digest before it uses the content.
func (c RepositoryChart) Load(ctx context.Context) (*Artifact, error) {
	if c.pin.Digest == "" {
		// No plan has fixed the version, so use the current one.
		pin, err := c.Resolve(ctx)
		if err != nil {
			return nil, err
		}
		return c.At(pin).Load(ctx)
	}

	if err := c.Access.checkSignaturePolicy(c.address(), c.Verify); err != nil {
		return nil, fmt.Errorf("%s: %w", c, err)
	}
	// The key includes Verify, so that a component never gets a chart that was loaded without its check.
	key := fmt.Sprintf("%s %s %q", c.Access.withAcceptedDigests(c.key()), c.pin.Revision, c.Verify)
	return loadOnce(ctx, key, func() (*Artifact, error) {
		archive, err := c.verifiedArchive(ctx)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c, err)
		}
		artifact, err := c.artifact(ctx, archive)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c, err)
		}
		return artifact, nil
	})
}

// key returns the address of the chart with the digest of its pin.
func (c RepositoryChart) key() string { return c.address() + "@" + c.pin.Digest }

// verifiedArchive returns the archive of the pin after a check of its signature, even if it is cached.
func (c RepositoryChart) verifiedArchive(ctx context.Context) ([]byte, error) {
	// cosign signs the digest of the manifest, so this check needs no download. A provenance file signs the
	// archive itself.
	if c.Verify.CosignKey != "" {
		if err := c.Access.checkCosignSignature(ctx, c.address(), c.pin.Digest, c.Verify.CosignKey); err != nil {
			return nil, err
		}
	}

	archive, err := c.Access.cached(c.Access.withAcceptedDigests(c.key()), func() ([]byte, error) {
		if c.isOCI() {
			return c.pullFromRegistry(ctx)
		}
		return c.downloadFromRepository(ctx)
	})

	if err == nil && c.Verify.Keyring != "" {
		err = c.checkSigner(ctx, archive)
	}
	return archive, err
}

// artifact unpacks the archive, and checks that it contains the wanted chart in the version of the pin.
func (c RepositoryChart) artifact(ctx context.Context, archive []byte) (*Artifact, error) {
	tree, chart, err := downloadedChart(ctx, archive)
	if err != nil {
		return nil, err
	}

	// If the user names a digest without an exact version, the pin has that digest as its revision.
	pinHasVersion := c.pin.Revision != c.pin.Digest
	isOtherVersion := pinHasVersion && !sameVersion(chart.Version, c.pin.Revision)
	if chart.Name != c.Name || isOtherVersion {
		return nil, fmt.Errorf("the downloaded file contains a different chart: %s %s", chart.Name, chart.Version)
	}
	return &Artifact{FS: tree, Chart: true, URL: c.address(), Revision: chart.Version}, nil
}

// downloadedChart returns the files of a chart's archive, with its name and version.
func downloadedChart(ctx context.Context, archive []byte) (fs.FS, chartVersion, error) {
	files, err := unpackChart(ctx, bytes.NewReader(archive))
	if err != nil {
		return nil, chartVersion{}, err
	}
	tree := treeOf(files)
	chart, err := readMetadata(tree, ".")
	if err != nil || chart.Name == "" {
		return nil, chart, errors.New("the downloaded file is not a Helm chart: it has no Chart.yaml with a name")
	}
	return tree, chart, nil
}

// sameVersion reports whether two versions are equal, regardless of a leading "v".
func sameVersion(one, other string) bool {
	return strings.TrimPrefix(one, "v") == strings.TrimPrefix(other, "v")
}

// resolveInIndex finds the version in the index of a repository.
func (c RepositoryChart) resolveInIndex(ctx context.Context) (version, digest string, err error) {
	entry, err := c.findInIndex(ctx, c.wantedVersion())
	if err != nil {
		return "", "", err
	}

	// An index can point to another server, whose own block may require signatures. An invalid URL is reported by the
	// download.
	at, _ := c.urlOf(entry)
	if strings.HasPrefix(at, ociScheme) {
		at = tagOrDigest.ReplaceAllString(at, "")
	}
	if err := c.Access.checkSignaturePolicy(at, c.Verify); err != nil {
		return "", "", fmt.Errorf("the index lists it at %s: %w", object.StripCredentials(at), err)
	}

	if entry.Digest != "" {
		return entry.Version, withAlgorithm(entry.Digest), nil
	}

	// An index may omit the digest, so it is computed from the archive.
	archive, err := c.downloadArchive(ctx, entry)
	if err != nil {
		return "", "", err
	}
	digest = digestOf(archive)
	// Load looks for the archive under this key.
	c.Access.Cache.Put(c.Access.withAcceptedDigests(c.address()+"@"+digest), archive)
	return entry.Version, digest, nil
}

// downloadFromRepository downloads the archive of the pin.
func (c RepositoryChart) downloadFromRepository(ctx context.Context) ([]byte, error) {
	entry, err := c.findInIndex(ctx, c.pin.Revision)
	if err != nil {
		return nil, err
	}
	if entry.Digest != "" && withAlgorithm(entry.Digest) != c.pin.Digest {
		return nil, fmt.Errorf("version %s was published again with different content: expected digest %s, got %s. Run terraform plan again",
			entry.Version, c.pin.Digest, withAlgorithm(entry.Digest))
	}

	archive, err := c.downloadArchive(ctx, entry)
	if err != nil {
		return nil, err
	}
	// Some indexes state a wrong digest. With accept_chart_digests, the user can trust such an archive.
	if digest := digestOf(archive); digest != c.pin.Digest && !slices.Contains(c.Access.AcceptedDigests, digest) {
		return nil, c.Access.digestMismatch(c.pin.Digest, digest)
	}
	return archive, nil
}

// digestMismatch returns the error for an archive whose digest is not that of the index. Its advice keeps the
// digests that are accepted already.
func (a Downloader) digestMismatch(expected, got string) error {
	accepted := strings.Join(append(slices.Clip(a.AcceptedDigests), got), `", "`)
	return fmt.Errorf("the downloaded file does not match the index of the repository: expected digest %s, got %s. "+
		"If you trust this file, set accept_chart_digests beside source:\n\n  accept_chart_digests = [\"%s\"]\n\n"+
		"Otherwise, tell the owners of the repository", expected, got, accepted)
}

// withAcceptedDigests returns a cache key that includes the accepted digests. So an archive that one component
// accepts never reaches another one through a cache.
func (a Downloader) withAcceptedDigests(key string) string {
	return strings.Join(append([]string{key}, a.AcceptedDigests...), " or ")
}

func digestOf(content []byte) string {
	sum := sha256.Sum256(content)
	return "sha256:" + hex.EncodeToString(sum[:])
}

func withAlgorithm(digest string) string { return "sha256:" + strings.TrimPrefix(digest, "sha256:") }

// downloadArchive downloads the archive of an entry of the index.
func (c RepositoryChart) downloadArchive(ctx context.Context, entry *repo.ChartVersion) ([]byte, error) {
	at, err := c.urlOf(entry)
	if err != nil {
		return nil, err
	}
	archive, err := c.download(ctx, at, chartFile)
	if err != nil {
		return nil, fmt.Errorf("downloading %s: %w", at, err)
	}
	return archive, nil
}

// publishedFile is one of the files that are published for a version of a chart.
type publishedFile struct {
	// suffix follows the URL of the chart on a web server. layers are the media types in a registry.
	suffix string
	layers []string
	limit  int64
}

var (
	chartFile      = publishedFile{layers: chartLayers, limit: maxBytes}
	provenanceFile = publishedFile{suffix: ".prov", layers: []string{provenanceLayer}, limit: maxProvenance}
)

// download fetches a file of the chart at a URL of the index. The URL decides about the protocol and
// the credentials.
func (c RepositoryChart) download(ctx context.Context, at string, file publishedFile) ([]byte, error) {
	if strings.HasPrefix(at, ociScheme) {
		return c.Access.layerAt(ctx, at, file.layers...)
	}

	// origin selects the registry block for the request. The credentials of that block only go to the host of origin,
	// unless the block sets pass_credentials.
	access := c.Access.withHelmLogin(c.Repository)
	origin := c.Repository
	switch {
	case sameHost(at, origin), IsBucketURL(at):
		// The repository stays the origin. For a bucket, askBucket chooses the login.
	case IsBucketURL(origin):
		// Even with pass_credentials, the keys of a bucket are no password for a web server.
		origin = at
	case !access.For(origin).PassCredentials && access.For(at).URL != "":
		// The index points to another host, which has its own registry block.
		origin = at
	}
	return access.fetch(ctx, at+file.suffix, origin, file.limit)
}

// urlOf returns the absolute URL of a chart's archive. Like Helm, it uses the first URL of the entry.
func (c RepositoryChart) urlOf(entry *repo.ChartVersion) (string, error) {
	if len(entry.URLs) == 0 {
		return "", errors.New("the index contains no URL for the chart")
	}
	at, err := repo.ResolveReferenceURL(c.Repository, entry.URLs[0])
	if err != nil {
		return "", fmt.Errorf("the index contains an invalid URL for the chart: %w", withoutURL(err))
	}
	return at, nil
}
