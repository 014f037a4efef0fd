package decrypt

import (
	"context"
	"io/fs"
)

// OnDemand returns a source that decrypts a file whenever [fs.ReadFile] reads it. It is for the few
// files that say which others are needed. Unlike [Files], it does not report the secret values.
func OnDemand(ctx context.Context, source fs.FS, keys Keys) fs.FS {
	return onDemand{source, func(name string) ([]byte, error) {
		text, err := fs.ReadFile(source, name)
		if err != nil || !mayBeEncrypted(text) {
			return text, err
		}

		ring, err := keys.ring()
		if err != nil {
			return nil, err
		}
		silenceLibrary()
		if found := decryptFile(ctx, source, name, ring); found.encrypted {
			return found.clear, found.err
		}
		return text, nil // The file only mentions SOPS, as the values of a chart may.
	}}
}

// onDemand is a source whose ReadFile decrypts. Open still returns the encrypted file.
type onDemand struct {
	fs.FS
	read func(name string) ([]byte, error)
}

// ReadFile implements [fs.ReadFileFS].
func (o onDemand) ReadFile(name string) ([]byte, error) { return o.read(name) }

// Stat implements [fs.StatFS].
func (o onDemand) Stat(name string) (fs.FileInfo, error) { return fs.Stat(o.FS, name) }
