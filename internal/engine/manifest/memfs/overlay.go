package memfs

import (
	"io/fs"
	"path"
)

// Overlay returns a file system in which some files of another one have new contents. It reads all
// other files from there when they are needed. A link counts as its target.
func Overlay(under fs.FS, contents map[string][]byte) *FS {
	return &FS{Root: overlay{under, contents}.folderAt(".")}
}

type overlay struct {
	under    fs.FS
	contents map[string][]byte
}

// folderAt returns a folder whose entries are read when they are first needed.
func (o overlay) folderAt(name string) Node {
	return LazyFolder(func() ([]Node, error) {
		entries, err := fs.ReadDir(o.under, name)
		nodes := make([]Node, len(entries))
		for i, entry := range entries {
			nodes[i] = o.nodeAt(path.Join(name, entry.Name())).Named(entry.Name())
		}
		return nodes, err
	})
}

// nodeAt returns the node for a path that a folder of the underlying file system lists.
func (o overlay) nodeAt(name string) Node {
	if content, replaced := o.contents[name]; replaced {
		return File(content)
	}

	info, err := fs.Stat(o.under, name)
	switch {
	case err != nil:
		// For example, a link leaves the source. Only using this entry fails, not listing its folder.
		return Refused(err)
	case info.IsDir():
		return o.folderAt(name)
	}
	return LazyFile(info.Size, func() ([]byte, error) { return fs.ReadFile(o.under, name) })
}
