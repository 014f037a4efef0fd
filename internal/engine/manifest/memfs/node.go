package memfs

import (
	"cmp"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"time"
)

// Node is a file, a folder, or an entry that cannot be used. It is its own [fs.FileInfo].
type Node struct {
	name string
	// size and read are set for a file.
	size func() int64
	read func() ([]byte, error)
	// list is set for a folder. Its entries are sorted by [compareEntries].
	list func() ([]Node, error)
	// refusal is set for an entry that cannot be used.
	refusal error
}

// File returns a file with a content, which must not change any more.
func File(content []byte) Node {
	return LazyFile(func() int64 { return int64(len(content)) }, func() ([]byte, error) { return content, nil })
}

// Files returns a [File] for each content.
func Files(contents map[string][]byte) map[string]Node {
	files := make(map[string]Node, len(contents))
	for name, content := range contents {
		files[name] = File(content)
	}
	return files
}

// LazyFile returns a file that calls read each time that it is opened.
func LazyFile(size func() int64, read func() ([]byte, error)) Node {
	return Node{size: size, read: read}
}

// LazyFolder returns a folder that calls list once, when its entries are needed. They get their
// names from [Node.Named].
func LazyFolder(list func() ([]Node, error)) Node {
	return Node{
		name: ".",
		list: sync.OnceValues(func() ([]Node, error) {
			entries, err := list()
			slices.SortFunc(entries, compareEntries)
			return entries, err
		}),
	}
}

// Refused returns an entry that cannot be used, such as a link that leaves the source. Nobody knows
// whether it stands for a file or a folder, so its mode is [fs.ModeIrregular].
func Refused(reason error) Node { return Node{refusal: reason} }

// Tree returns a folder with the given files, and with folders that may be empty. All paths must be
// valid ([fs.ValidPath]). If a file has the path of a folder, that path opens the file.
func Tree(files map[string]Node, folders ...string) Node {
	// entries contains the nodes in each folder, by the folder's path.
	entries := map[string][]Node{".": nil}
	folder := func(name string) Node {
		return Node{name: name, list: func() ([]Node, error) { return entries[name], nil }}
	}
	// add puts an entry into its folder, and creates the folders above it that do not exist yet.
	add := func(name string, entry Node) {
		for {
			entry.name = path.Base(name)
			parent := path.Dir(name)
			_, parentExists := entries[parent]
			entries[parent] = append(entries[parent], entry)
			if parentExists {
				return
			}
			name = parent
			entry = folder(parent)
		}
	}

	for name, file := range files {
		add(name, file)
	}
	for _, name := range folders {
		if _, known := entries[name]; !known {
			entries[name] = nil
			add(name, folder(name))
		}
	}

	for _, list := range entries {
		slices.SortFunc(list, compareEntries)
	}
	return folder(".")
}

// compareEntries sorts by name, and a file before a folder of the same name.
func compareEntries(a, b Node) int {
	return cmp.Or(strings.Compare(a.name, b.name), cmp.Compare(a.Mode()&fs.ModeDir, b.Mode()&fs.ModeDir))
}

// Named returns the node as an entry of a folder.
func (n Node) Named(name string) Node {
	n.name = name
	return n
}

// Unreadable returns a file that is still listed, but whose content is an error.
func (n Node) Unreadable(reason error) Node {
	n.read = func() ([]byte, error) { return nil, reason }
	return n
}

// Content reads a file. The caller must not change the bytes.
func (n Node) Content() ([]byte, error) { return n.read() }

// IsRefused reports whether the node comes from [Refused].
func (n Node) IsRefused() bool { return n.refusal != nil }

// Name implements [fs.FileInfo].
func (n Node) Name() string { return n.name }

// IsDir implements [fs.FileInfo].
func (n Node) IsDir() bool { return n.list != nil }

// ModTime implements [fs.FileInfo].
func (n Node) ModTime() time.Time { return time.Time{} }

// Sys implements [fs.FileInfo].
func (n Node) Sys() any { return nil }

// Size implements [fs.FileInfo]. It is 0 for a folder or a refused entry.
func (n Node) Size() int64 {
	if n.size == nil {
		return 0
	}
	return n.size()
}

// Mode implements [fs.FileInfo].
func (n Node) Mode() fs.FileMode {
	switch {
	case n.refusal != nil:
		return fs.ModeIrregular
	case n.IsDir():
		return fs.ModeDir | 0o555
	}
	return 0o444
}
