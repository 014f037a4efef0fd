package registry

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"strings"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"
)

// PublicKey is the PEM text of the public key of a signer, as in cosign.pub.
func PublicKey(signer crypto.Signer) (string, error) {
	der, err := x509.MarshalPKIXPublicKey(signer.Public())
	return string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der})), err
}

// Signature is how cosign lays down a signature. Of is the digest that it names, which is that of the
// signed artifact unless it lies.
type Signature struct {
	Signer crypto.Signer
	Of     string
	// Predicate is what the statement of a bundle says; empty for a signature at a tag.
	Predicate string
}

// ApprovedPredicate is the one of cosign's own signatures.
const ApprovedPredicate = "https://sigstore.dev/cosign/sign/v1"

// Sign puts a signature beside the artifact with a digest, as `cosign sign --key` does.
func Sign(ctx context.Context, repository *remote.Repository, digest string, signature Signature) error {
	if signature.Of == "" {
		signature.Of = digest
	}
	if signature.Predicate != "" {
		return signature.bundle(ctx, repository, digest)
	}
	payload := fmt.Appendf(nil, `{"critical":{"identity":{"docker-reference":%q},"image":{"docker-manifest-digest":%q},"type":"cosign container image signature"},"optional":null}`, repository.Reference.Registry+"/"+repository.Reference.Repository, signature.Of)
	signed, err := signature.sign(payload)
	if err != nil {
		return err
	}
	layer, err := oras.PushBytes(ctx, repository, "application/vnd.dev.cosign.simplesigning.v1+json", payload)
	if err != nil {
		return err
	}
	layer.Annotations = map[string]string{"dev.cosignproject.cosign/signature": base64.StdEncoding.EncodeToString(signed)}
	manifest, err := oras.PackManifest(ctx, repository, oras.PackManifestVersion1_0, "application/vnd.oci.image.config.v1+json", oras.PackManifestOptions{Layers: []ocispec.Descriptor{layer}})
	if err != nil {
		return err
	}
	return repository.Tag(ctx, manifest, strings.Replace(digest, ":", "-", 1)+".sig")
}

// bundle puts the signature into a bundle that refers to the artifact.
func (s Signature) bundle(ctx context.Context, repository *remote.Repository, digest string) error {
	const mediaType, payloadType = "application/vnd.dev.sigstore.bundle.v0.3+json", "application/vnd.in-toto+json"
	payload := fmt.Appendf(nil, `{"_type":"https://in-toto.io/Statement/v1","subject":[{"digest":{"sha256":%q}}],"predicateType":%q,"predicate":{}}`, strings.TrimPrefix(s.Of, "sha256:"), s.Predicate)
	signed, err := s.sign(fmt.Appendf(nil, "DSSEv1 %d %s %d %s", len(payloadType), payloadType, len(payload), payload))
	if err != nil {
		return err
	}
	text, err := json.Marshal(map[string]any{
		"mediaType": mediaType, "verificationMaterial": map[string]any{"publicKey": map[string]any{"hint": "a"}},
		"dsseEnvelope": map[string]any{"payload": payload, "payloadType": payloadType, "signatures": []any{map[string]any{"sig": signed}}},
	})
	if err != nil {
		return err
	}
	subject, err := repository.Resolve(ctx, digest)
	if err != nil {
		return err
	}
	layer, err := oras.PushBytes(ctx, repository, mediaType, text)
	if err != nil {
		return err
	}
	_, err = oras.PackManifest(ctx, repository, oras.PackManifestVersion1_1, mediaType, oras.PackManifestOptions{
		Subject:             &subject,
		Layers:              []ocispec.Descriptor{layer},
		ManifestAnnotations: map[string]string{"dev.sigstore.bundle.content": "dsse-envelope"},
	})
	return err
}

// sign signs what cosign signs: Ed25519 takes the text, others its hash.
func (s Signature) sign(text []byte) ([]byte, error) {
	if _, ok := s.Signer.Public().(ed25519.PublicKey); ok {
		return s.Signer.Sign(rand.Reader, text, crypto.Hash(0))
	}
	sum := sha256.Sum256(text)
	return s.Signer.Sign(rand.Reader, sum[:], crypto.SHA256)
}
