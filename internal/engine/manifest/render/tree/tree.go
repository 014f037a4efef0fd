// Package tree gives the formats their files. It finds and parses manifests, and names each file and line as
// its author knows it, also after templates have been evaluated.
package tree

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

// Tree contains the files that a format reads. Unlike [spec.Input.Files], they can be the output of templates.
type Tree struct {
	spec.Files
	// File is the only file of FS, if the user has named one. Path is then its folder.
	File string
	// Evaluated is nil without templates. Otherwise, FS contains the evaluated files, and Source the original ones.
	Evaluated *template.Result
	Source    fs.FS
	// Incomplete means that some templates have failed, so that FS lacks their files.
	Incomplete bool
	// URLOf returns the URL of a file that comes from another repository. It is nil if there are no such files.
	URLOf func(file string) (string, bool)
}

// New returns the tree for the files of a source.
func New(files spec.Files) Tree { return Tree{Files: files} }

// Root returns Path in the format of [fs.FS].
func (t Tree) Root() string { return path.Clean("./" + t.Path) }

// Folder returns the folder to render as a separate file system.
func (t Tree) Folder() (fs.FS, error) {
	root := t.Root()
	if !fs.ValidPath(root) {
		return nil, fmt.Errorf("path %q is outside the source. Use a folder inside the source", t.Path)
	}

	switch _, err := fs.Stat(t.FS, root); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("path %q does not exist in the source%s", t.Path, topFolder(t.FS))
	case err != nil:
		return nil, fmt.Errorf("path %q: %w", t.Path, err)
	}
	return fs.Sub(t.FS, root)
}

// topFolder returns a hint if all files are in one top-level folder, as in the archives of GitHub
// and others.
func topFolder(files fs.FS) string {
	entries, err := fs.ReadDir(files, ".")
	if err != nil || len(entries) != 1 || !entries[0].IsDir() {
		return ""
	}
	return fmt.Sprintf(". All files of the source are in the folder %q, so path must begin with it", entries[0].Name())
}

// FolderName returns the name of the folder, for messages.
func (t Tree) FolderName() string {
	if t.Root() == "." {
		return "the source"
	}
	return fmt.Sprintf("path %q of the source", t.Root())
}

// Origin returns the location of a file of FS, as its author knows it.
func (t Tree) Origin(name string) object.Origin {
	if t.URLOf != nil {
		if address, remote := t.URLOf(name); remote {
			// The file belongs to a kustomize base in git.
			return object.Origin{File: address}
		}
	}
	if t.Evaluated != nil {
		// The template may have had a suffix, as in web.yaml.tpl.
		name = t.Evaluated.Source(name)
	}
	if t.Inline {
		// The file is an entry of source.files in the Terraform configuration.
		return object.Origin{File: fmt.Sprintf("files[%q]", name)}
	}
	return object.Origin{File: name}
}

// Exists reports whether a path names a file, and not a folder.
func Exists(fsys fs.FS, name string) bool {
	info, err := fs.Stat(fsys, name)
	return err == nil && !info.IsDir()
}

// KustomizationFile returns the path of the kustomization file in a folder; empty if there is none.
// If there are several, it returns the first, and the rendering reports an error.
func KustomizationFile(fsys fs.FS, folder string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if file := path.Join(folder, name); Exists(fsys, file) {
			return file
		}
	}
	return ""
}

// IsChart reports whether the folder of a component is a Helm chart.
func (t Tree) IsChart() bool { return Exists(t.FS, path.Join(t.Root(), "Chart.yaml")) }
