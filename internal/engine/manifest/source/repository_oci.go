package source

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	helmregistry "helm.sh/helm/v4/pkg/registry"
	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
)

// chartLayer is the media type of a chart's archive (Helm documentation, "Use
// OCI-based registries").
const chartLayer = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"

// chartLayers also has the type that Helm pushed before version 3.7.
var chartLayers = []string{chartLayer, helmregistry.LegacyChartLayerMediaType}

// resolveInRegistry finds the version among the tags of an OCI registry. The tag of a version has "_"
// instead of "+".
func (c RepositoryChart) resolveInRegistry(ctx context.Context) (version, digest string, err error) {
	// A digest needs no request. Without an exact version, it also serves as the version.
	switch {
	case c.Digest != "" && isExact(c.Version):
		return c.Version, c.Digest, nil
	case c.Digest != "":
		return c.Digest, c.Digest, nil
	}

	repository, err := c.Access.ociRepository(c.address())
	if err != nil {
		return "", "", err
	}

	tag := strings.ReplaceAll(c.wantedVersion(), "+", "_")
	// An installed version such as "1.2" looks like a range, but must not move to 1.2.1.
	staysOnInstalled := c.Version == "" && c.Installed != ""
	if !isExact(c.wantedVersion()) && !staysOnInstalled {
		if tag, err = newestTag(ctx, repository, c.wantedVersion()); err != nil {
			return "", "", err
		}
	}
	digest, err = digestOfTag(ctx, repository, tag)
	return strings.ReplaceAll(tag, "_", "+"), digest, err
}

// pullFromRegistry pulls the chart from an OCI registry.
func (c RepositoryChart) pullFromRegistry(ctx context.Context) ([]byte, error) {
	archive, err := c.layerOf(ctx, chartLayers...)
	if errors.Is(err, errNoLayer) {
		return nil, errors.New("the artifact is not a Helm chart: no layer has the type " + chartLayer)
	}
	return archive, err
}

var errNoLayer = absentError("the artifact has no layer of the expected type")

// layerOf pulls the layer with one of the media types from an OCI registry.
func (c RepositoryChart) layerOf(ctx context.Context, mediaTypes ...string) ([]byte, error) {
	return c.Access.layerAt(ctx, c.key(), mediaTypes...)
}

// layerAt pulls a layer of the chart at "oci://host/path:tag" or "oci://host/path@digest".
func (a Downloader) layerAt(ctx context.Context, address string, mediaTypes ...string) ([]byte, error) {
	// A version in an index can contain "+", for which its tag has "_".
	at, err := registry.ParseReference(strings.ReplaceAll(strings.TrimPrefix(address, ociScheme), "+", "_"))
	if err != nil {
		return nil, fmt.Errorf("the URL is not a valid OCI reference: %w", err)
	}
	repository, err := a.ociRepository(ociScheme + at.Registry + "/" + at.Repository)
	if err != nil {
		return nil, err
	}
	manifest, err := chartManifestOf(ctx, repository, at.ReferenceOrDefault())
	if err != nil {
		return nil, err
	}

	// The media types are in the order of preference.
	for _, mediaType := range mediaTypes {
		hasType := func(of ocispec.Descriptor) bool { return of.MediaType == mediaType }
		if i := slices.IndexFunc(manifest.Layers, hasType); i >= 0 {
			return fetchLayer(ctx, repository, manifest.Layers[i])
		}
	}
	return nil, errNoLayer
}

// maxMembers is the maximum number of manifests in an OCI index that are searched for a chart.
const maxMembers = 100

// chartManifestOf returns the manifest for a tag or digest. For an OCI index, which can give an image and its chart
// one tag, that is the first member with a chart. An index inside the index is not searched.
func chartManifestOf(ctx context.Context, repository *remote.Repository, reference string) (*ocispec.Manifest, error) {
	text, err := manifestText(ctx, repository, reference)
	if err != nil {
		return nil, err
	}
	var index ocispec.Index
	if json.Unmarshal(text, &index) != nil || len(index.Manifests) == 0 {
		return parseManifest(text)
	}

	isChart := func(layer ocispec.Descriptor) bool { return slices.Contains(chartLayers, layer.MediaType) }
	for i, member := range index.Manifests {
		if i == maxMembers {
			return nil, fmt.Errorf("the OCI index has no chart among its first %d manifests", maxMembers)
		}
		// Any other text would be read as a tag, which neither the pin nor a signature covers.
		if member.Digest.Validate() != nil {
			return nil, errors.New("the OCI index has an invalid digest")
		}

		manifest, err := manifestOf(ctx, repository, member.Digest.String())
		if err != nil {
			return nil, fmt.Errorf("reading %s of the OCI index: %w", member.Digest, err)
		}
		if slices.ContainsFunc(manifest.Layers, isChart) {
			return manifest, nil
		}
	}
	return nil, errNoLayer
}

// tagOrDigest matches what follows the repository in an OCI reference.
var tagOrDigest = regexp.MustCompile(`[:@][^/]*$`)
