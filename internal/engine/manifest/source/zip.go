package source

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"path"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// maxLinkTarget is the maximum length of the target of a symbolic link.
const maxLinkTarget = 4096

// unzip reads a zip archive into memory. The rules are those of [unpack].
func unzip(ctx context.Context, archive []byte) (map[string]memfs.Node, error) {
	zipped, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, fmt.Errorf("the archive cannot be unpacked: %w", err)
	}

	u := newUnpacker("the archive")
	for _, file := range zipped.File {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := u.addZipEntry(file); err != nil {
			return nil, err
		}
	}

	if err := u.resolveLinks(); err != nil {
		return nil, err
	}
	return u.files, checkTree(u.files)
}

// addZipEntry adds a file or a symbolic link of a ZIP archive.
func (u *unpacker) addZipEntry(file *zip.File) error {
	name, err := entryName(file.Name)
	if err != nil {
		return err
	}
	if err := u.countEntry(); err != nil {
		return err
	}

	mode := file.Mode()
	switch {
	case mode.IsDir():
		// Folders follow from the paths of their files.
		return nil
	case name == ".":
		return fmt.Errorf("%q in the archive is not a file name", file.Name)
	case !mode.IsRegular() && mode&fs.ModeSymlink == 0:
		// For example, the entry is a device or a named pipe.
		u.put(name, u.refusedEntry(name, "is not a regular file"))
		return nil
	}

	opened, err := file.Open()
	if err != nil {
		return fmt.Errorf("the archive cannot be unpacked: %s: %w", name, err)
	}
	defer opened.Close()
	if mode.IsRegular() {
		return u.addRegularFile(name, file.FileInfo().Size(), opened)
	}

	// The content of a symbolic link is its target.
	target, err := io.ReadAll(io.LimitReader(opened, maxLinkTarget))
	if err != nil {
		return fmt.Errorf("the archive cannot be unpacked: %s: %w", name, err)
	}
	u.addLink(name, path.Dir(name), string(target))
	return nil
}
