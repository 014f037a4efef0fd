package decrypt

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/armor"
)

// largestDataKey is the maximum size of a decrypted data key. It has 32 bytes, or one more as a
// part of a shared key, but PGP can compress.
const largestDataKey = 1024

// pgpKeys reads armored private keys that can be used without a passphrase.
func pgpKeys(text string) (entities openpgp.EntityList, err error) {
	defer func() {
		if recover() != nil {
			// The library has panicked.
			entities = nil
			err = errors.New("the value is not an armored PGP key")
		}
	}()

	entities, err = openpgp.ReadArmoredKeyRing(strings.NewReader(text))
	if err != nil {
		return nil, errors.New("the value is not an armored PGP key (gpg --armor --export-secret-keys)")
	}

	var problems []error
	for _, entity := range entities {
		if err := checkUsable(entity); err != nil {
			problems = append(problems, err)
		}
	}
	return entities, errors.Join(problems...)
}

// checkUsable returns an error for a public key, and for a key with a passphrase.
func checkUsable(entity *openpgp.Entity) error {
	private := false
	locked := false
	// A dummy has no secret to unlock. gpg --export-secret-subkeys writes one in place of the primary key.
	if key := entity.PrivateKey; key != nil {
		private = true
		locked = key.Encrypted && !key.Dummy()
	}
	for _, subkey := range entity.Subkeys {
		if key := subkey.PrivateKey; key != nil {
			private = true
			locked = locked || (key.Encrypted && !key.Dummy())
		}
	}

	switch {
	case !private:
		return fmt.Errorf("%s is a public key, but decryption requires the private key (gpg --armor --export-secret-keys)",
			fingerprint(entity))
	case locked:
		return fmt.Errorf("%s has a passphrase, which the provider cannot enter. Export the key without a passphrase",
			fingerprint(entity))
	}
	return nil
}

func fingerprint(entity *openpgp.Entity) string {
	return fmt.Sprintf("%X", entity.PrimaryKey.Fingerprint)
}

// decryptPGP decrypts a data key with the keys in memory.
func decryptPGP(entities openpgp.EntityList, ciphertext []byte) ([]byte, error) {
	block, err := armor.Decode(bytes.NewReader(ciphertext))
	if err != nil {
		return nil, err
	}
	message, err := openpgp.ReadMessage(block.Body, entities, nil, nil)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(message.UnverifiedBody, largestDataKey))
}
