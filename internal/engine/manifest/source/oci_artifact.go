package source

import (
	"context"
	"fmt"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
)

// OCI is an artifact in an OCI registry, in the format of Flux or ORAS: an archive of files, or
// single files with titles.
type OCI struct {
	// URL is "oci://host/path".
	URL string
	// Digest is the digest of the manifest, "sha256:…". Without it, Tag or Version selects the
	// artifact. Version is a range of versions, which selects the highest tag.
	Digest, Tag, Version string
	// MediaType is the media type of the layers to use; empty for all.
	MediaType string
	Verify    Verify
	Access    Downloader
	pin       Pin
}

// With returns the artifact with settings for servers.
func (o OCI) With(access Downloader) Source {
	o.Access = access
	return o
}

// String returns the name of the artifact, for messages.
func (o OCI) String() string {
	switch {
	case o.Digest != "":
		return o.URL + "@" + o.Digest
	case o.Tag != "":
		return o.URL + ":" + o.Tag
	}
	return o.URL + " " + o.Version
}

// Reference returns the tag or the range of versions. A tag that is a version can be moved, but
// usually is not.
func (o OCI) Reference() Reference {
	if o.Digest != "" {
		return Reference{}
	}
	return Reference{Name: o.String(), Loose: !isExact(o.Tag) && !isExact(o.Version)}
}

// At returns the artifact at a pin.
func (o OCI) At(pin Pin) Source {
	o.pin = pin
	return o
}

// Resolve returns the current tag and the digest of its manifest. The revision contains both, in
// the format of Flux: "v1.2.3@sha256:…".
func (o OCI) Resolve(ctx context.Context) (Pin, error) {
	tag, digest, err := o.resolveTag(ctx)
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", o, err)
	}
	return Pin{Reference: o.Reference().Name, Revision: tag + "@" + digest, Digest: digest}, nil
}

// resolveTag returns the configured tag, or else the highest one in the range, with the digest of its manifest.
func (o OCI) resolveTag(ctx context.Context) (tag, digest string, err error) {
	repository, err := o.Access.ociRepository(o.URL)
	if err != nil {
		return "", "", err
	}

	tag = o.Tag
	if tag == "" {
		if tag, err = newestTag(ctx, repository, o.Version); err != nil {
			return "", "", err
		}
	}
	digest, err = digestOfTag(ctx, repository, tag)
	return tag, digest, err
}

// Load downloads and unpacks the artifact. It checks the signature first, even if the content is
// cached.
func (o OCI) Load(ctx context.Context) (*Artifact, error) {
	// A digest in the configuration wins over the plan's pin. Without both, use the current content of the tag.
	expected := o.pin
	if o.Digest != "" {
		expected = Pin{Revision: o.Digest, Digest: o.Digest}
	}
	if expected.Digest == "" {
		pin, err := o.Resolve(ctx)
		if err != nil {
			return nil, err
		}
		return o.At(pin).Load(ctx)
	}

	if err := o.Access.checkSignaturePolicy(o.URL, o.Verify); err != nil {
		return nil, fmt.Errorf("%s: %w", o, err)
	}
	// The key includes Verify, so that a component never gets an artifact that was loaded without its check.
	key := fmt.Sprintf("%s@%s %s %q %q", o.URL, expected.Digest, expected.Revision, o.MediaType, o.Verify)
	return loadOnce(ctx, key, func() (*Artifact, error) {
		artifact, err := o.download(ctx, expected)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", o, explainLostPin(o.pin, err))
		}
		return artifact, nil
	})
}

// download checks the signature, and then reads the manifest and the layers of a pin, from the cache if possible.
func (o OCI) download(ctx context.Context, expected Pin) (*Artifact, error) {
	digest := expected.Digest
	if o.Verify.CosignKey != "" {
		if err := o.Access.checkCosignSignature(ctx, o.URL, digest, o.Verify.CosignKey); err != nil {
			return nil, err
		}
	}

	repository, err := o.Access.ociRepository(o.URL)
	if err != nil {
		return nil, err
	}
	text, err := o.Access.cached("manifest "+o.URL+"@"+digest,
		func() ([]byte, error) { return manifestText(ctx, repository, digest) })
	if err != nil {
		return nil, err
	}
	manifest, err := parseManifest(text)
	if err != nil {
		return nil, err
	}

	artifact, err := joinLayers(ctx, manifest.Layers, o.MediaType, func(of ocispec.Descriptor) ([]byte, error) {
		return o.Access.cached("layer "+o.URL+"@"+of.Digest.String(),
			func() ([]byte, error) { return fetchLayer(ctx, repository, of) })
	})
	if err != nil {
		return nil, err
	}
	artifact.URL = o.URL
	artifact.Revision = expected.Revision
	return artifact, nil
}
