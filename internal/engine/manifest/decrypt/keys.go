package decrypt

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"filippo.io/age"
	"github.com/ProtonMail/go-crypto/openpgp"
)

// Keys can decrypt the files of a source.
type Keys struct {
	// Age are age identities in the format of age-keygen: one per line, with comments.
	Age []string
	// PGP are armored private keys without a passphrase.
	PGP []string
	// Environment allows the keys that the command sops would find: in environment variables, in
	// the home directory, in GnuPG, and in the key services of clouds and Vault.
	Environment bool
}

// Suffixes of the entries of a Secret that contain keys.
const (
	ageEnding = ".agekey"
	pgpEnding = ".asc"
)

// KeysOf reads keys from the data of a Secret: age identities from entries *.agekey, and private
// PGP keys from entries *.asc. It ignores other entries.
func KeysOf(files map[string][]byte) (Keys, error) {
	var keys Keys
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text := string(files[name])
		var err error
		switch {
		case strings.HasSuffix(name, ageEnding):
			_, err = ageIdentities(text)
			keys.Age = append(keys.Age, text)
		case strings.HasSuffix(name, pgpEnding):
			_, err = pgpKeys(text)
			keys.PGP = append(keys.PGP, text)
		}
		if err != nil {
			problems = append(problems, fmt.Errorf("entry %q: %w", name, err))
		}
	}

	if len(problems) > 0 {
		return Keys{}, errors.Join(problems...)
	}
	if len(keys.Age)+len(keys.PGP) == 0 {
		return Keys{}, fmt.Errorf("the Secret has no entry *%s with an age key, and no entry *%s with a PGP key%s",
			ageEnding, pgpEnding, entriesRemark(files))
	}
	return keys, nil
}

// entriesRemark returns the end of the error for a Secret without keys. It names the entries that the Secret has
// instead.
func entriesRemark(files map[string][]byte) string {
	if len(files) == 0 {
		return ". It is empty"
	}
	return fmt.Sprintf(". Its entries are %q", slices.Sorted(maps.Keys(files)))
}

// keyring contains parsed [Keys].
type keyring struct {
	age         []age.Identity
	pgp         openpgp.EntityList
	environment bool
}

// ring parses the keys. No error quotes them.
func (k Keys) ring() (*keyring, error) {
	ring := &keyring{environment: k.Environment}
	var problems []error
	for i, text := range k.Age {
		identities, err := ageIdentities(text)
		if err != nil {
			problems = append(problems, fmt.Errorf("age key %d: %w", i+1, err))
		}
		ring.age = append(ring.age, identities...)
	}
	for i, text := range k.PGP {
		entities, err := pgpKeys(text)
		if err != nil {
			problems = append(problems, fmt.Errorf("PGP key %d: %w", i+1, err))
		}
		ring.pgp = append(ring.pgp, entities...)
	}
	return ring, errors.Join(problems...)
}

// ageIdentities parses one file of identities. The error of the library would quote an unknown
// line, which may be a key with a typing error.
func ageIdentities(text string) ([]age.Identity, error) {
	// The library accepts no indented lines, as a heredoc has them.
	var clean []string
	for line := range strings.Lines(text) {
		clean = append(clean, strings.TrimSpace(line))
	}
	identities, err := age.ParseIdentities(strings.NewReader(strings.Join(clean, "\n")))
	if err == nil {
		return identities, nil
	}

	if line := linePattern.FindString(err.Error()); line != "" {
		return nil, fmt.Errorf("%s is neither an age identity (AGE-SECRET-KEY-1…) nor a comment", line)
	}
	return nil, errors.New("the value contains no age identity (AGE-SECRET-KEY-1…)")
}

// publicNames lists the public parts of the keys, for a message.
func (k *keyring) publicNames() []string {
	var names []string
	for _, identity := range k.age {
		switch identity := identity.(type) {
		case *age.X25519Identity:
			names = append(names, "age "+identity.Recipient().String())
		default:
			names = append(names, "another kind of age key")
		}
	}
	for _, entity := range k.pgp {
		names = append(names, "PGP "+fingerprint(entity))
	}
	return names
}
