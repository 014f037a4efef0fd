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
		if err := u.zipped(file); err != nil {
			return nil, err
		}
	}
	if err := u.resolve(); err != nil {
		return nil, err
	}
	return u.files, checkTree(u.files)
}

func (u *unpacker) zipped(file *zip.File) error {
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
		return nil
	case name == ".":
		return fmt.Errorf("%q in the archive is not a file name", file.Name)
	case !mode.IsRegular() && mode&fs.ModeSymlink == 0:
		u.put(name, u.refusal(name, "is not a regular file"))
		return nil
	}
	opened, err := file.Open()
	if err != nil {
		return fmt.Errorf("the archive cannot be unpacked: %s: %w", name, err)
	}
	defer opened.Close()
	if mode.IsRegular() {
		return u.regular(name, file.FileInfo().Size(), opened)
	}
	target, err := io.ReadAll(io.LimitReader(opened, maxLinkTarget))
	if err != nil {
		return fmt.Errorf("the archive cannot be unpacked: %s: %w", name, err)
	}
	u.link(name, path.Dir(name), string(target))
	return nil
}
