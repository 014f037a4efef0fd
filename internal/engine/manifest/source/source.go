package source

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// Source is the location of a component's files. Each kind has its own file in this package.
type Source = component.Source

// Artifact is the content of a source at one moment.
type Artifact = component.SourceFiles

// Limits of the files that a component uses. They are far above the size of any set of manifests, but
// small enough to detect a home directory or an archive bomb.
const (
	maxBytes = 64 << 20
	maxFiles = 20_000
)

// Limits of a whole source, with the files that the component does not use.
const (
	// maxArchive applies to the download of an archive, and to its content. Both are in memory.
	maxArchive = 256 << 20
	maxEntries = 200_000
)

func tooLarge(what string, limit int64) error {
	return fmt.Errorf("%s has more than %d MiB. Move files that are not manifests to another directory", what, limit>>20)
}

func tooMany(what string, limit int) error {
	return fmt.Errorf("%s has more than %d files. Move files that are not manifests to another directory", what, limit)
}

// withSizeLimit returns a folder as a file system that does not open files above the limit.
func withSizeLimit(root memfs.Node) *memfs.FS {
	return &memfs.FS{
		Root: root,
		CheckSize: func(name string, size int64) error {
			if size > maxBytes {
				return tooLarge(name, maxBytes)
			}
			return nil
		},
	}
}

// treeOf returns the file system of a source with the given files.
func treeOf(files map[string]memfs.Node) *memfs.FS { return withSizeLimit(memfs.Tree(files)) }

// newTree returns the file system of a source with the given contents.
func newTree(contents map[string][]byte) *memfs.FS { return treeOf(memfs.Files(contents)) }
