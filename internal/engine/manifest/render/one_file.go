package render

import (
	"fmt"
	"io/fs"
	"path"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// IsFile reports whether the path of a component names one file instead of a folder.
func IsFile(in Input) bool { return exists(in.Files.FS, in.root()) }

// oneFile returns the input for a folder that contains only the file at Path. That file is a manifest,
// whatever its name ends in.
func (in Input) oneFile() (Input, error) {
	file := in.root()
	if name := path.Base(file); name == "Chart.yaml" || slices.Contains(konfig.RecognizedKustomizationFileNames(), name) {
		return in, fmt.Errorf("%q is not a manifest. To deploy a chart or a kustomization, name the folder that contains this file", file)
	}
	text, err := fs.ReadFile(in.Files.FS, file)
	if err != nil {
		return in, err
	}
	in.Files.FS, in.Files.Path, in.file, in.Files.Chart = memfs.New(map[string][]byte{file: text}), path.Dir(file), file, false
	return in, nil
}
