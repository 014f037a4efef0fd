package decrypt

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/aes"
	"github.com/getsops/sops/v3/config"
	"github.com/getsops/sops/v3/keyservice"
)

// decrypt returns the decrypted text of a file, and the values that were encrypted in it.
func (f *format) decrypt(text []byte, keys *client) ([]byte, []string, error) {
	if f != yamlFormat {
		return f.decryptOne(text, keys)
	}

	// Only YAML has several documents. The user may have encrypted them one by one, and then joined the files.
	documents := documentsOf(text)
	separately, err := encryptedSeparately(documents)
	if err != nil {
		return nil, nil, unreadableError(f.name, err)
	}
	if !separately {
		return f.decryptOne(text, keys)
	}
	return f.decryptEach(documents, keys)
}

// decryptEach decrypts the documents of a file one by one. It does not change documents without
// metadata.
func (f *format) decryptEach(documents [][]byte, keys *client) ([]byte, []string, error) {
	var out []byte
	var values []string
	var problems []error
	for i, document := range documents {
		metadata, err := metadataOf(document)
		// A document in clear text stays as it is. For one that cannot be parsed, decryptOne words the error.
		if err == nil && metadata == nil {
			out = append(out, document...)
			continue
		}

		clear, found, err := f.decryptOne(document, keys)
		if err != nil {
			problems = append(problems, fmt.Errorf("document %d: %w", i+1, err))
			continue
		}
		out = append(append(out, "---\n"...), clear...)
		values = append(values, found...)
	}
	return out, values, errors.Join(problems...)
}

// decryptOne decrypts a text that SOPS encrypted as one file.
func (f *format) decryptOne(text []byte, keys *client) (clear []byte, values []string, err error) {
	defer func() {
		if recover() != nil {
			// SOPS has panicked. The panic may quote a secret value, so it is not passed on.
			clear = nil
			values = nil
			err = errors.New("the file is encrypted with SOPS, but cannot be read. Restore it, or encrypt it again")
		}
	}()

	if f == yamlFormat {
		if err := refuseAliases(text); err != nil {
			return nil, nil, err
		}
	}
	store := f.store(config.NewStoresConfig())
	tree, err := store.LoadEncryptedFile(text)
	if err != nil {
		return nil, nil, unreadableError(f.name, err)
	}

	// The values are encrypted with the file's data key. The metadata has that key, encrypted for each recipient.
	dataKey, err := tree.Metadata.GetDataKeyWithKeyServices(
		[]keyservice.KeyServiceClient{keys}, sops.DefaultDecryptionOrder)
	if err != nil {
		if keys.ctx.Err() != nil {
			return nil, nil, keys.ctx.Err()
		}
		return nil, nil, keys.missingKeyError(tree.Metadata.KeyGroups, tree.Metadata.ShamirThreshold)
	}

	values, err = decryptTree(&tree, dataKey)
	if err != nil {
		return nil, nil, err
	}
	clear, err = store.EmitPlainFile(tree.Branches)
	if err != nil {
		// The content does not fit the format, as a nested map does not fit dotenv.
		return nil, nil, fmt.Errorf("the file is encrypted with SOPS, but not as %s, which its file extension stands for. "+
			"Use the extension of its format, or encrypt it again", f.name)
	}
	return clear, values, nil
}

// decryptTree decrypts the leaves of a file in place, and returns the decrypted texts. It also checks that nobody
// changed the file without SOPS.
func decryptTree(tree *sops.Tree, dataKey []byte) ([]string, error) {
	cipher := &recorder{Cipher: aes.NewCipher()}
	mac, err := tree.Decrypt(dataKey, cipher)
	if err != nil {
		return nil, cipher.explain()
	}

	// mac is the checksum of the content. SOPS has stored its own in encrypted form, bound to the time of the change.
	lastModified := tree.Metadata.LastModified.Format(time.RFC3339)
	storedMAC, err := aes.NewCipher().Decrypt(tree.Metadata.MessageAuthenticationCode, dataKey, lastModified)
	if err != nil || storedMAC != mac {
		return nil, errors.New("its checksum (MAC) does not match its content, because the file was changed without SOPS, by hand or by a merge. Restore it, or encrypt it again")
	}
	return cipher.values, nil
}

// recorder is a cipher that records the texts that it decrypts, and the place of the last failure.
type recorder struct {
	aes.Cipher
	values []string
	// failedPath has the keys above the value that could not be decrypted, each followed by a colon.
	// failedText is that value as the file has it.
	failedPath string
	failedText string
}

// Decrypt implements [sops.Cipher].
func (r *recorder) Decrypt(ciphertext string, key []byte, path string) (any, error) {
	value, err := r.Cipher.Decrypt(ciphertext, key, path)
	if err != nil {
		r.failedPath = path
		r.failedText = ciphertext
		return nil, err
	}
	// The recorded texts are masked later. A boolean or a blank text has nothing to mask.
	if text := textOf(value); strings.TrimSpace(text) != "" {
		r.values = append(r.values, text)
	}
	return value, nil
}

// explain returns the reason why a file cannot be decrypted. The message of the library would quote
// the value.
func (r *recorder) explain() error {
	where := strings.TrimSuffix(r.failedPath, ":")
	switch {
	case where == "":
		// SOPS has failed before it called the cipher, for example at a number in place of an encrypted string.
		return errors.New("it contains values that SOPS cannot have encrypted, because the file was changed without SOPS. Restore it, or encrypt it again")
	case !strings.HasPrefix(r.failedText, "ENC["):
		// SOPS writes each value as ENC[…], so somebody has typed this one in clear text.
		return fmt.Errorf("the value of %q is not encrypted, although the SOPS metadata says so. The file was changed without SOPS. Restore it, or encrypt it again", where)
	}
	return fmt.Errorf("the value of %q cannot be decrypted, because it was changed or moved without SOPS. Restore the file, or encrypt it again", where)
}

// textOf returns the text of a decrypted value. It is empty for a boolean, which is not worth masking.
func textOf(value any) string {
	switch v := value.(type) {
	case string:
		return v
	case []byte:
		return string(v)
	case int:
		return strconv.Itoa(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case time.Time:
		return v.Format(time.RFC3339Nano)
	case sops.Comment:
		return v.Value
	}
	return ""
}

// unreadableError returns the error for an encrypted file that the library cannot read. It takes only
// the line from the message of the library, which may quote the text.
func unreadableError(format string, err error) error {
	line := linePattern.FindString(err.Error())
	if line != "" {
		line = " (" + line + ")"
	}

	reason := "cannot be read as " + format + line
	switch {
	case errors.Is(err, sops.MetadataNotFound):
		reason = "has its metadata in the wrong place for " + format
	case strings.Contains(err.Error(), "No keys found"):
		reason = "does not name a key"
	}
	return fmt.Errorf("the file is encrypted with SOPS, but %s. Restore it, or encrypt it again", reason)
}
