package source

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	_ "crypto/sha512" // for the hashes of long keys
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Verify contains the keys of trusted signers. The zero value requires no signature.
//
// Signatures are checked only with keys, by the standard library and go-crypto. The libraries of
// sigstore add transparency logs and hundreds of modules. The provider also checks files that it
// has cached on disk.
type Verify struct {
	// CosignKey contains public keys of cosign in PEM format. One of them must have signed the
	// artifact.
	CosignKey string
	// Keyring contains armored public PGP keys for `helm package --sign`. One of them must have
	// signed the chart.
	Keyring string
}

// checkSignaturePolicy returns an error if a registry requires signatures, but the source has no keys.
// Terraform ignores misspelt attributes of a source, and would silently omit the check.
func (a Downloader) checkSignaturePolicy(address string, verify Verify) error {
	if verify != (Verify{}) || !a.For(address).RequireSignature {
		return nil
	}
	return errors.New("the provider requires signatures for this registry (require_signature), but the source does not set verify. Add it")
}

// Check returns an error if a key cannot be read.
func (v Verify) Check() error {
	var problems []error
	if v.CosignKey != "" {
		_, err := cosignKeys(v.CosignKey)
		problems = append(problems, err)
	}
	if v.Keyring != "" {
		_, err := pgpKeys(v.Keyring)
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}

// cosignKeys parses public keys. No error quotes them, because a user may provide a private key by
// mistake.
func cosignKeys(text string) ([]crypto.PublicKey, error) {
	var keys []crypto.PublicKey
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		var key crypto.PublicKey
		var err error
		switch {
		case block.Type == "RSA PUBLIC KEY":
			key, err = x509.ParsePKCS1PublicKey(block.Bytes)
		case block.Type == "PUBLIC KEY":
			key, err = x509.ParsePKIXPublicKey(block.Bytes)
		case strings.HasSuffix(block.Type, "PRIVATE KEY"):
			return nil, errors.New("the value contains a private key. Use the public key (cosign.pub)")
		default:
			return nil, fmt.Errorf("expected a public key, got a %s", block.Type)
		}
		if err != nil {
			return nil, errors.New("the value contains a public key that cannot be read")
		}

		switch key.(type) {
		case *ecdsa.PublicKey, *rsa.PublicKey, ed25519.PublicKey:
			keys = append(keys, key)
		default:
			return nil, fmt.Errorf("keys of type %T are not supported. cosign signs with ECDSA, RSA and Ed25519", key)
		}
	}

	if len(keys) == 0 {
		return nil, errors.New("the value contains no PEM-encoded public key, such as cosign.pub")
	}
	return keys, nil
}

// hasSigned reports whether a signature of a text was made with a key. The versions of cosign use
// different hashes for long keys and for Ed25519, so all of them are tried.
func hasSigned(key crypto.PublicKey, text, signature []byte) bool {
	return slices.ContainsFunc([]crypto.Hash{crypto.SHA256, crypto.SHA384, crypto.SHA512}, func(hash crypto.Hash) bool {
		hasher := hash.New()
		hasher.Write(text)
		sum := hasher.Sum(nil)

		switch key := key.(type) {
		case *ecdsa.PublicKey:
			return ecdsa.VerifyASN1(key, sum, signature)
		case *rsa.PublicKey:
			return rsa.VerifyPKCS1v15(key, hash, sum, signature) == nil
		case ed25519.PublicKey:
			// Ed25519 signs the text itself, and its variant Ed25519ph the SHA-512 of the text.
			return ed25519.Verify(key, text, signature) ||
				(hash == crypto.SHA512 &&
					ed25519.VerifyWithOptions(key, sum, signature, &ed25519.Options{Hash: hash}) == nil)
		}
		return false
	})
}
