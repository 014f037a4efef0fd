package plain

import (
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// notesOnOtherFile returns a note if a file without the ending of a manifest has objects, or cannot be read.
func notesOnOtherFile(src tree.Tree, file string) []string {
	name := src.Origin(file).File
	if _, err := fs.ReadFile(src.FS, file); err != nil {
		return []string{fmt.Sprintf("%s is not deployed: %s", name, err)}
	}
	if found, _ := readFile(src, file); len(found) > 0 {
		return []string{name + " is not deployed: its name does not end in .yaml, .yml or .json"}
	}
	return nil
}

// NotesOnUnlisted returns notes about manifests such as a.json beside a kustomization file that was generated for an
// included folder of templates. That file only lists .yaml and .yml files.
func NotesOnUnlisted(src tree.Tree, kustomization string) (notes []string) {
	if src.Evaluated == nil || tree.Exists(src.Source, src.Evaluated.Source(kustomization)) {
		// Only templates get a generated kustomization file. One that exists in the source is the author's own.
		return nil
	}

	src.Path = path.Dir(kustomization)
	files, _ := src.ManifestFiles()
	for _, file := range slices.DeleteFunc(files, object.IsYAMLFile) {
		if found, err := readFile(src, file); len(found) > 0 || (err != nil && object.IsManifestFile(file)) {
			notes = append(notes,
				src.Origin(file).File+" is not deployed. To deploy it, list it in a kustomization file of the included folder.")
		}
	}
	return notes
}
