package source

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"
)

// sealedFile is the content of a file that ends with its SHA-256.
type sealedFile struct {
	*io.SectionReader
	file *os.File
}

// cachedFile returns content that is too large for the memory. If the cache does not have it, write
// puts it into a file. The file stays open as long as the result is used.
func (c *Cache) cachedFile(key string, write func(*os.File) error) (*io.SectionReader, error) {
	stored, err := c.open(key)
	if err == nil {
		return stored.SectionReader, nil
	}

	name, err := c.writeSealed(write)
	defer func(temporary string) { _ = os.Remove(temporary) }(name)
	if err != nil {
		return nil, err
	}

	// Without a cache, or if the rename fails, the temporary file serves this process. It stays readable after its
	// removal, because it is open by then.
	if c != nil {
		if err := os.Rename(name, c.pathOf(key)); err == nil {
			name = c.pathOf(key)
			// Trimming may delete this very file, so it must be open first.
			defer c.trim()
		}
	}
	stored, err = openSealed(name)
	return stored.SectionReader, err
}

// open returns what is stored under a key, and marks it as recently used.
func (c *Cache) open(key string) (sealedFile, error) {
	if c == nil {
		return sealedFile{}, os.ErrNotExist
	}
	now := time.Now()
	_ = os.Chtimes(c.pathOf(key), now, now)
	return openSealed(c.pathOf(key))
}

// writeSealed writes some content and its checksum into a temporary file, and returns the name of that file. The
// caller must rename or remove it, also after an error.
func (c *Cache) writeSealed(write func(*os.File) error) (string, error) {
	file, err := c.createTemp()
	if err != nil {
		return "", fmt.Errorf("the download needs a temporary file: %w", err)
	}

	err = write(file)
	if err == nil {
		size, seekErr := file.Seek(0, io.SeekEnd)
		sum, readErr := checksum(file, size)
		_, err = file.Write(sum)
		err = errors.Join(seekErr, readErr, err)
	}
	return file.Name(), errors.Join(err, file.Close())
}

// createTemp creates a file in the cache or, if that fails, in the folder for temporary files.
func (c *Cache) createTemp() (*os.File, error) {
	if c != nil {
		if err := os.MkdirAll(c.dir, 0o700); err == nil {
			if file, err := os.CreateTemp(c.dir, "new-*"); err == nil {
				return file, nil
			}
		}
	}
	return os.CreateTemp("", "component-*")
}

// openSealed opens a file of [Cache.writeSealed], unless it is damaged.
func openSealed(name string) (sealedFile, error) {
	// Unlike os.Open, this lets Windows delete the file while it is open.
	file, err := os.OpenInRoot(filepath.Dir(name), filepath.Base(name))
	if err != nil {
		return sealedFile{}, err
	}

	end, seekErr := file.Seek(-sha256.Size, io.SeekEnd)
	want, readErr := io.ReadAll(file)
	sum, err := checksum(file, end)
	err = errors.Join(seekErr, readErr, err)
	if err != nil || !bytes.Equal(sum, want) {
		return sealedFile{}, errors.Join(fmt.Errorf("the file %s is damaged", name), err, file.Close())
	}
	return sealedFile{io.NewSectionReader(file, 0, end), file}, nil
}

// checksum returns the SHA-256 of the first size bytes of a file.
func checksum(file *os.File, size int64) ([]byte, error) {
	hash := sha256.New()
	_, err := io.Copy(hash, io.NewSectionReader(file, 0, size))
	return hash.Sum(nil), err
}
