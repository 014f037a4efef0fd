package memfs

import (
	"io/fs"
	"path"
)

// Overlay returns a file system in which some files of another one have new contents. It reads all
// other files from there when they are needed. A link counts as its target.
func Overlay(under fs.FS, contents map[string][]byte) *FS {
	return &FS{Root: overlay{under, contents}.folder(".")}
}

type overlay struct {
	under    fs.FS
	contents map[string][]byte
}

func (o overlay) folder(name string) Node {
	return LazyFolder(func() ([]Node, error) {
		entries, err := fs.ReadDir(o.under, name)
		nodes := make([]Node, len(entries))
		for i, entry := range entries {
			nodes[i] = o.entry(path.Join(name, entry.Name())).Named(entry.Name())
		}
		return nodes, err
	})
}

func (o overlay) entry(name string) Node {
	if content, replaced := o.contents[name]; replaced {
		return File(content)
	}
	info, err := fs.Stat(o.under, name)
	switch {
	case err != nil:
		return Refused(err)
	case info.IsDir():
		return o.folder(name)
	}
	return LazyFile(info.Size, func() ([]byte, error) { return fs.ReadFile(o.under, name) })
}
