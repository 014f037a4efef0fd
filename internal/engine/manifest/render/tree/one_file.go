package tree

import (
	"fmt"
	"io/fs"
	"path"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// IsFile reports whether the path of a component names one file instead of a folder.
func (t Tree) IsFile() bool { return Exists(t.FS, t.Root()) }

// OneFile returns the tree of a folder that contains only the file at Path. That file is a manifest,
// whatever its name ends in.
func (t Tree) OneFile() (Tree, error) {
	file := t.Root()
	name := path.Base(file)
	if name == "Chart.yaml" || slices.Contains(konfig.RecognizedKustomizationFileNames(), name) {
		return t, fmt.Errorf("%q is not a manifest. To deploy a chart or a kustomization, name the folder that contains this file", file)
	}

	text, err := fs.ReadFile(t.FS, file)
	if err != nil {
		return t, err
	}

	t.FS = memfs.New(map[string][]byte{file: text})
	t.Path = path.Dir(file)
	t.File = file
	// Even if the source is a chart, the user wants only this file. So a missing Chart.yaml must not be an error.
	t.Chart = false
	return t, nil
}
