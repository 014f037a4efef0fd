package decrypt

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"

	"filippo.io/age"
	"filippo.io/age/armor"
	"github.com/getsops/sops/v3"
	sopsage "github.com/getsops/sops/v3/age"
	"github.com/getsops/sops/v3/azkv"
	"github.com/getsops/sops/v3/gcpkms"
	"github.com/getsops/sops/v3/hcvault"
	"github.com/getsops/sops/v3/keys"
	"github.com/getsops/sops/v3/keyservice"
	"github.com/getsops/sops/v3/kms"
	"github.com/getsops/sops/v3/logging"
	sopspgp "github.com/getsops/sops/v3/pgp"
	"google.golang.org/grpc"
)

// linePattern matches the line at which a parser failed.
var linePattern = regexp.MustCompile(`\bline \d+`)

var errNoKey = errors.New("no key matches")

// client decrypts data keys for the library of SOPS. It uses the keys in memory and, if that is
// allowed, those of the environment.
//
// SOPS does not get the keys that the user passes. A key service in the provider uses age and
// go-crypto in memory, so neither a file nor gpg is necessary. The messages and logs of SOPS quote
// values, so the provider does not pass them on.
type client struct {
	// ctx is a field, because the library does not pass a context.
	ctx  context.Context
	ring *keyring
	// refusals say why key services, such as AWS KMS or Vault, gave no key. They go into the error for the user.
	refusals []string
}

var _ keyservice.KeyServiceClient = (*client)(nil)

// Decrypt implements [keyservice.KeyServiceClient]. SOPS calls it for the recipients of a file, to get the data key
// with which the file's values are encrypted.
func (c *client) Decrypt(
	_ context.Context, request *keyservice.DecryptRequest, _ ...grpc.CallOption,
) (*keyservice.DecryptResponse, error) {
	dataKey, err := c.decryptInMemory(request)
	if err == nil {
		return &keyservice.DecryptResponse{Plaintext: dataKey}, nil
	}

	// No configured key fits. Those of the environment need environment = true in the decryption block.
	if !c.ring.environment {
		return nil, err
	}
	if err := checkServiceAddress(request); err != nil {
		// The file names a server that must not get the user's credentials.
		c.refusals = append(c.refusals, err.Error())
		return nil, err
	}
	return c.decryptWithEnvironment(request)
}

// Encrypt implements [keyservice.KeyServiceClient].
func (c *client) Encrypt(
	context.Context, *keyservice.EncryptRequest, ...grpc.CallOption,
) (*keyservice.EncryptResponse, error) {
	return nil, errors.New("this service only decrypts")
}

// decryptInMemory decrypts a data key with the configured age or PGP keys. It returns errNoKey if there is none of
// that kind.
func (c *client) decryptInMemory(request *keyservice.DecryptRequest) ([]byte, error) {
	switch request.GetKey().GetKeyType().(type) {
	case *keyservice.Key_AgeKey:
		if len(c.ring.age) > 0 {
			return decryptAge(c.ring.age, request.GetCiphertext())
		}
	case *keyservice.Key_PgpKey:
		if len(c.ring.pgp) > 0 {
			return decryptPGP(c.ring.pgp, request.GetCiphertext())
		}
	}
	return nil, errNoKey
}

func decryptAge(identities []age.Identity, ciphertext []byte) ([]byte, error) {
	reader, err := age.Decrypt(armor.NewReader(bytes.NewReader(ciphertext)), identities...)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(reader, largestDataKey))
}

// decryptWithEnvironment lets SOPS find the key. SOPS cannot be interrupted: if ctx ends, the call
// continues, but its result is ignored.
func (c *client) decryptWithEnvironment(request *keyservice.DecryptRequest) (*keyservice.DecryptResponse, error) {
	type outcome struct {
		response *keyservice.DecryptResponse
		err      error
	}
	done := make(chan outcome, 1)
	go func() {
		defer func() {
			// A panic of SOPS in this goroutine would end the provider. It may quote a secret, so it only counts as a
			// key that does not match.
			if recover() != nil {
				done <- outcome{err: errNoKey}
			}
		}()
		response, err := keyservice.NewLocalClient().Decrypt(c.ctx, request)
		done <- outcome{response, err}
	}()

	select {
	case out := <-done:
		if out.err != nil && isService(request) {
			c.refusals = append(c.refusals, firstLine(out.err.Error()))
		}
		return out.response, out.err
	case <-c.ctx.Done():
		return nil, c.ctx.Err()
	}
}

// isService reports whether a key service, such as AWS KMS or Vault, has the key. Only then may the user see the
// message of SOPS. For age and PGP, it may quote the key, or the command that prints it.
func isService(request *keyservice.DecryptRequest) bool {
	switch request.GetKey().GetKeyType().(type) {
	case *keyservice.Key_AgeKey, *keyservice.Key_PgpKey:
		return false
	}
	return true
}

// firstLine returns the first line of a text, cut to a length that suits a message.
func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return shortened(line, 300)
}

// shortened cuts a text to length bytes, without leaving a part of a character.
func shortened(text string, length int) string {
	if len(text) <= length {
		return text
	}
	return strings.ToValidUTF8(text[:length], "") + "…"
}

// missingKeyError returns the error for a file that no available key decrypts. It names the keys that would.
func (c *client) missingKeyError(groups []sops.KeyGroup, threshold int) error {
	var wanted []string
	for _, group := range groups {
		var names []string
		for _, key := range group {
			names = append(names, nameOf(key))
		}
		wanted = append(wanted, strings.Join(names, ", "))
	}

	recipients := strings.Join(wanted, ", ")
	if len(groups) > 1 {
		// SOPS has split the data key among the groups, and needs a key from threshold of them.
		recipients = fmt.Sprintf("%d of these groups of keys: (%s)", threshold, strings.Join(wanted, "), ("))
	}
	return fmt.Errorf("the file is encrypted with SOPS for %s. %s", recipients, c.advice(groups))
}

// advice describes the available keys, and what to do.
func (c *client) advice(groups []sops.KeyGroup) string {
	had := "No key is configured"
	if given := c.ring.publicNames(); len(given) > 0 {
		had = "The configured keys do not match (" + strings.Join(given, ", ") + ")"
	}
	if c.ring.environment {
		had += ", and the environment has no matching key"
	}
	for _, refusal := range c.refusals {
		had += ": " + refusal
	}

	// A recipient that is neither age nor PGP is in a key service, which the provider only asks with environment = true.
	service := slices.ContainsFunc(slices.Concat(groups...), func(key keys.MasterKey) bool {
		identifier := key.TypeToIdentifier()
		return identifier != sopsage.KeyTypeIdentifier && identifier != sopspgp.KeyTypeIdentifier
	})
	if service && !c.ring.environment {
		return had + ". Add one of these keys to the decryption block. For keys in a key service, set environment = true there"
	}
	return had + ". Add one of these keys to the decryption block"
}

// nameOf returns the public part of a key, with its kind.
func nameOf(key keys.MasterKey) string {
	kind := "the key"
	switch key.(type) {
	case *sopsage.MasterKey:
		kind = "age"
	case *sopspgp.MasterKey:
		kind = "PGP"
	case *kms.MasterKey:
		kind = "AWS KMS"
	case *gcpkms.MasterKey:
		kind = "GCP KMS"
	case *azkv.MasterKey:
		kind = "Azure Key Vault"
	case *hcvault.MasterKey:
		kind = "Vault"
	}
	return kind + " " + shortened(key.ToString(), 200)
}

// silenceLibrary turns off the logs of SOPS, which go to standard error and
// quote comments.
var silenceLibrary = sync.OnceFunc(func() {
	for _, logger := range logging.Loggers {
		logger.SetOutput(io.Discard)
	}
})
