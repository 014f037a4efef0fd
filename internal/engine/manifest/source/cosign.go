package source

import (
	"cmp"
	"context"
	"crypto"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Formats of cosign: signatures at a tag that derives from the digest or, since version 3, bundles
// that refer to the artifact.
const (
	simpleSigning   = "application/vnd.dev.cosign.simplesigning.v1+json"
	simpleSignature = "dev.cosignproject.cosign/signature"
	simpleType      = "cosign container image signature"
	bundleType      = "application/vnd.dev.sigstore.bundle"
	statementType   = "application/vnd.in-toto+json"
	bundleContent   = "dev.sigstore.bundle.content"
	signPredicate   = "https://sigstore.dev/cosign/sign/v1"
)

// checkCosignSignature returns an error if none of the keys has signed an artifact of a registry. It does not
// use a transparency log, because the key alone determines who is trusted.
func (a Downloader) checkCosignSignature(ctx context.Context, address, digest, keyText string) error {
	keys, err := cosignKeys(keyText)
	if err != nil {
		return fmt.Errorf("cosign_key: %w", err)
	}

	// Cached signatures are checked again, because the keys may have changed. If they do not suffice, the registry
	// may have newer ones.
	key := "signatures of " + address + "@" + digest
	var claims []claim
	if stored, ok := a.Cache.Get(key); ok {
		err := json.Unmarshal(stored, &claims)
		if err == nil && checkClaims(claims, keys, digest) == nil {
			return nil
		}
	}

	repository, err := a.ociRepository(address)
	if err != nil {
		return err
	}
	claims, readErr := claimsAbout(ctx, repository, digest)
	// One valid signature is enough, even if others could not be read. Without one, the unread ones may be the
	// reason.
	refused := checkClaims(claims, keys, digest)
	if refused != nil && readErr != nil {
		return fmt.Errorf("the signatures cannot be read: %w", readErr)
	}
	if refused != nil {
		return refused
	}

	if text, err := json.Marshal(claims); err == nil {
		a.Cache.Put(key, text)
	}
	return nil
}

// claim is a signed statement about artifacts.
//
// The cache of downloads stores it as JSON, so the field tags must not change.
type claim struct {
	// Type is the type of the payload in an envelope (DSSE). It is empty if the payload is signed
	// directly.
	Type      string `json:"Type"`
	Payload   []byte `json:"Payload"`
	Signature []byte `json:"Signature"`
}

// signedBytes returns the text that the signature is for.
func (c claim) signedBytes() []byte {
	if c.Type == "" {
		return c.Payload
	}
	// An envelope's signature also covers its type, in the "pre-authentication encoding" of DSSE.
	return fmt.Appendf(nil, "DSSEv1 %d %s %d %s", len(c.Type), c.Type, len(c.Payload), c.Payload)
}

// approvedDigests returns the digests of the artifacts that the claim approves. It returns none for other
// claims, such as those about the build of an artifact.
func (c claim) approvedDigests() []string {
	var payload struct {
		Critical struct {
			Type  string `json:"type"`
			Image struct {
				Digest string `json:"docker-manifest-digest"`
			} `json:"image"`
		} `json:"critical"`
		PredicateType string `json:"predicateType"`
		Subject       []struct {
			Digest map[string]string `json:"digest"`
		} `json:"subject"`
	}
	if json.Unmarshal(c.Payload, &payload) != nil {
		return nil
	}

	var digests []string
	switch {
	case c.Type == "" && payload.Critical.Type == simpleType:
		// This is the format of cosign before version 3.
		digests = append(digests, payload.Critical.Image.Digest)
	case c.Type == statementType && payload.PredicateType == signPredicate:
		// This is the statement in a bundle of `cosign sign`.
		for _, subject := range payload.Subject {
			digests = append(digests, "sha256:"+subject.Digest["sha256"])
		}
	}
	return digests
}

// checkClaims returns nil if one of the keys has signed a claim that approves the digest. Otherwise its error says
// whether the signature is missing, is for another artifact, or is by another key.
func checkClaims(claims []claim, keys []crypto.PublicKey, digest string) error {
	// isSigned means that anybody has approved anything. others are the digests that the keys have approved
	// instead.
	isSigned := false
	others := []string(nil)
	for _, c := range claims {
		approved := c.approvedDigests()
		isSigned = isSigned || len(approved) > 0

		isSigner := func(key crypto.PublicKey) bool { return hasSigned(key, c.signedBytes(), c.Signature) }
		if !slices.ContainsFunc(keys, isSigner) {
			continue
		}
		if slices.Contains(approved, digest) {
			return nil
		}
		others = append(others, approved...)
	}

	switch {
	case !isSigned:
		return fmt.Errorf("the artifact is not signed: the registry has no cosign signature for %s", digest)
	case len(others) > 0:
		return fmt.Errorf("the signature is for a different artifact: expected %s, got %s",
			digest, cmp.Or(phrase.Listed(others), "none"))
	}
	return errors.New("the artifact is signed, but not with cosign_key")
}

// claimsAbout returns all claims of a registry about an artifact. If some cannot be read, it
// returns the others with an error.
func claimsAbout(ctx context.Context, repository *remote.Repository, artifactDigest string) ([]claim, error) {
	simple, err := simpleClaims(ctx, repository, artifactDigest)
	bundled, bundleErr := bundledClaims(ctx, repository, artifactDigest)
	return append(simple, bundled...), errors.Join(err, bundleErr)
}

// simpleClaims returns the signatures at the tag that derives from the digest: "sha256-HEX.sig".
func simpleClaims(ctx context.Context, repository *remote.Repository, of string) ([]claim, error) {
	at, err := repository.Resolve(ctx, strings.Replace(of, ":", "-", 1)+".sig")
	if errors.Is(err, errdef.ErrNotFound) {
		// The artifact is not signed in this format, but may have a bundle.
		return nil, nil
	}
	if err != nil {
		return nil, explainRegistryError(ctx, repository, err)
	}

	var claims []claim
	err = eachLayer(ctx, repository, at, simpleSigning, func(of ocispec.Descriptor, text []byte) {
		// A signature that cannot be decoded approves nothing.
		if signature, err := base64.StdEncoding.DecodeString(of.Annotations[simpleSignature]); err == nil {
			claims = append(claims, claim{Payload: text, Signature: signature})
		}
	})
	return claims, err
}

// mayBeBundle reports whether a manifest that refers to an artifact can contain a bundle. Some
// registries, and cosign 3.0, list bundles without their type. Only their layers identify them.
func mayBeBundle(at ocispec.Descriptor) bool {
	hasNoType := at.ArtifactType == "" || at.ArtifactType == ocispec.MediaTypeEmptyJSON
	isMarkedAsBundle := strings.HasPrefix(at.ArtifactType, bundleType) || at.Annotations[bundleContent] != ""
	return hasNoType || isMarkedAsBundle
}

// bundledClaims returns the claims in the bundles that refer to the artifact.
func bundledClaims(ctx context.Context, repository *remote.Repository, artifactDigest string) ([]claim, error) {
	var bundles []ocispec.Descriptor
	artifact := ocispec.Descriptor{Digest: digest.Digest(artifactDigest)}
	err := repository.Referrers(ctx, artifact, "", func(page []ocispec.Descriptor) error {
		for _, at := range page {
			if mayBeBundle(at) {
				bundles = append(bundles, at)
			}
		}
		return nil
	})
	if err != nil {
		return nil, explainRegistryError(ctx, repository, err)
	}

	var claims []claim
	for _, at := range bundles {
		err = errors.Join(err, eachLayer(ctx, repository, at, bundleType, func(_ ocispec.Descriptor, text []byte) {
			claims = append(claims, claimsOf(text)...)
		}))
	}
	return claims, err
}

// claimsOf returns a claim for each signature in a bundle. A bundle that cannot be parsed has none.
func claimsOf(text []byte) []claim {
	var bundle struct {
		Envelope struct {
			Payload     []byte `json:"payload"`
			PayloadType string `json:"payloadType"`
			Signatures  []struct {
				Signature []byte `json:"sig"`
			} `json:"signatures"`
		} `json:"dsseEnvelope"`
	}
	if json.Unmarshal(text, &bundle) != nil {
		return nil
	}

	var claims []claim
	for _, signature := range bundle.Envelope.Signatures {
		claims = append(claims, claim{
			Type:      bundle.Envelope.PayloadType,
			Payload:   bundle.Envelope.Payload,
			Signature: signature.Signature,
		})
	}
	return claims
}

// eachLayer reads the layers of an artifact whose media type begins with the given text.
func eachLayer(
	ctx context.Context, repository *remote.Repository, at ocispec.Descriptor,
	mediaType string, visit func(ocispec.Descriptor, []byte),
) error {
	manifest, err := manifestOf(ctx, repository, at.Digest.String())
	if err != nil {
		return err
	}

	for _, of := range manifest.Layers {
		if !strings.HasPrefix(of.MediaType, mediaType) {
			continue
		}
		text, err := fetchLayer(ctx, repository, of)
		if err != nil {
			return err
		}
		visit(of, text)
	}
	return nil
}
