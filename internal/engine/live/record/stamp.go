package record

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Stamper makes the stamps for the objects of one apply. A stamp is the digest that an object gets in its annotation
// and in the record: a keyed hash of its manifest, after a name of the key.
type Stamper struct {
	// Key is the key of the record, Generation the one that the record gets.
	Key        []byte
	Generation int64
}

// plainDigest returns the digest whose change makes an apply write the object. Whoever knows the rest of a manifest
// could guess a short secret from it. So it leaves the process only in the keyed form of [StampWith].
func (s Stamper) plainDigest(want *component.Want) string {
	if want.Policies.Reconcile != component.ReconcileOnObjectOrComponentChange {
		return want.Digest
	}

	// With this policy, the object is also written again when the component's source or inputs change.
	// The generation counts these changes.
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", want.Digest, s.Generation))
	return hex.EncodeToString(sum[:])
}

// Stamp returns the digest that the object and the record get.
func (s Stamper) Stamp(want *component.Want) string { return StampWith(s.Key, s.plainDigest(want)) }

// Stamped returns copies of the rendered objects whose Digest is their stamp. Content keeps the digest without a key.
func (s Stamper) Stamped(wants []*component.Want) []*component.Want {
	stamped := make([]*component.Want, len(wants))
	for i, want := range wants {
		copied := *want
		copied.Content = s.plainDigest(want)
		copied.Digest = s.Stamp(want)
		stamped[i] = &copied
	}
	return stamped
}

// StampWith returns the keyed hash of a digest in the URL alphabet of base64, prefixed with a name of the key.
func StampWith(key []byte, digest string) string {
	return keyName(key) + "." + strings.NewReplacer("+", "-", "/", "_").Replace(object.KeyedHash(key, digest))
}

// keyName returns a name that tells keys apart without revealing them.
func keyName(key []byte) string {
	sum := sha256.Sum256(append([]byte("name of "), key...))
	return hex.EncodeToString(sum[:4])
}

// IsStampedWith reports whether a stamp was made with the given key. Stamps of different keys
// cannot be compared.
func IsStampedWith(key []byte, stamp string) bool { return strings.HasPrefix(stamp, keyName(key)+".") }

// Restamp converts a digest of format 1, which had no key, to a stamp. It returns anything else
// unchanged.
func Restamp(key []byte, digest string) string {
	// Only a digest of format 1 is a bare SHA-256 in hexadecimal.
	if sum, err := hex.DecodeString(digest); err != nil || len(sum) != sha256.Size {
		return digest
	}
	return StampWith(key, digest)
}
