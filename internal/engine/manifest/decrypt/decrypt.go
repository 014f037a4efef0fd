// Package decrypt decrypts the files of a source that are encrypted with SOPS (values-and-secrets.md).
// This happens before anything else reads them, so manifests, values of charts, patches,
// and files for ConfigMaps and Secrets can be encrypted.
//
// The keys of the caller stay in memory. The package only uses keys from the environment if [Keys]
// allow it. No error contains a decrypted value or a key.
//
// SOPS adds the libraries of four clouds, which are 41 MiB of the binary. It is used all the same, because its
// own code decides what is encrypted and what the checksum covers, and cloud keys are part of that.
package decrypt

import (
	"context"
	"errors"
	"io/fs"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// Decrypted is a source in clear text.
type Decrypted struct {
	// FS contains the decrypted files in place of the encrypted ones. It reads all other files from
	// the source when they are needed.
	FS fs.FS
	// Values are the sorted texts that were encrypted, without duplicates. They include numbers and
	// dates as they are printed, and comments. They do not include booleans, which reveal nothing
	// and occur everywhere.
	Values []string
	// Files are the sorted names of the decrypted files.
	Files []string
}

// concurrency is the number of files that are decrypted at the same time. With keys in a cloud,
// each file costs a request.
const concurrency = 8

// Files decrypts every file of a source that is encrypted with SOPS. It returns all problems
// together, as joined errors. Each is an [*object.Error] that names the file, or the error of a key
// that cannot be read.
func Files(ctx context.Context, source fs.FS, keys Keys) (*Decrypted, error) {
	ring, err := keys.ring()
	if err != nil {
		return nil, err
	}
	names, err := filesOf(source)
	if err != nil {
		return nil, err
	}

	silenceLibrary()
	results := parallel.Collect(ctx, concurrency, names, func(name string) fileResult {
		return decryptFile(ctx, source, name, ring)
	})
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return collect(source, names, results)
}

// filesOf lists all files of a source. A link counts as its target.
func filesOf(source fs.FS) ([]string, error) {
	var names []string
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if !entry.Type().IsRegular() {
			// Stat follows a link. Skip one that is broken, or that leads to anything but a file.
			if info, err := fs.Stat(source, name); err != nil || !info.Mode().IsRegular() {
				return nil //nolint:nilerr // The reader of this file reports the error.
			}
		}
		names = append(names, name)
		return nil
	})
	return names, err
}

// fileResult is what the decryption of one file returns. It is empty if the file is not encrypted.
type fileResult struct {
	encrypted bool
	clear     []byte
	values    []string
	err       error
}

// decryptFile reads a file, and decrypts it if it is encrypted. The result is empty if ctx has ended.
func decryptFile(ctx context.Context, source fs.FS, name string, ring *keyring) fileResult {
	if ctx.Err() != nil {
		return fileResult{}
	}
	text, err := fs.ReadFile(source, name)
	if err != nil {
		return fileResult{err: &object.Error{Origin: object.Origin{File: name}, Err: err}}
	}

	format, err := recognise(name, text)
	if err == nil && format == nil {
		return fileResult{} // The file is not encrypted.
	}

	// An error of recognise means that the file is encrypted, but damaged or named like another format.
	out := fileResult{encrypted: true}
	if err == nil {
		out.clear, out.values, err = format.decrypt(text, &client{ctx: ctx, ring: ring})
	}
	if err != nil {
		out.err = &object.Error{Origin: object.Origin{File: name}, Err: err}
	}
	return out
}

// collect lays the decrypted files over the source, or returns the errors of all files. results has an entry
// for each name.
func collect(source fs.FS, names []string, results []fileResult) (*Decrypted, error) {
	out := &Decrypted{}
	files := map[string][]byte{}
	var problems []error
	for i, found := range results {
		switch {
		case found.err != nil:
			problems = append(problems, found.err)
		case found.encrypted:
			files[names[i]] = found.clear
			out.Files = append(out.Files, names[i])
			out.Values = append(out.Values, found.values...)
		}
	}
	if len(problems) > 0 {
		return nil, errors.Join(problems...)
	}

	slices.Sort(out.Files)
	slices.Sort(out.Values)
	out.Values = slices.Compact(out.Values)
	out.FS = source
	if len(files) > 0 {
		out.FS = memfs.Overlay(source, files)
	}
	return out, nil
}
