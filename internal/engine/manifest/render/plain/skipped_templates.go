package plain

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

var (
	templateName = regexp.MustCompile(`\.ya?ml\.(tpl|tmpl|gotmpl|template)$`)
	manifestLine = regexp.MustCompile(`(?m)^\x{FEFF}?\{?apiVersion:`)
)

// NotesOnSkippedTemplates returns a note for each manifest such as web.yaml.tpl in a folder of plain YAML that lacks
// the settings file. It takes the whole source, because the selection of files can leave such files out.
func NotesOnSkippedTemplates(src tree.Tree) (notes []string) {
	// Only a folder of plain YAML chooses its files by their endings.
	if src.Inline || src.IsFile() || src.IsChart() || tree.KustomizationFile(src.FS, src.Root()) != "" {
		return nil
	}
	if tree.Exists(src.FS, path.Join(src.Root(), template.ConfigFile)) {
		// The user knows the settings file, and has chosen what is a template.
		return nil
	}

	// The rendering reports files that it needs and cannot read.
	names, _ := src.VisibleFiles(func(name string, _ fs.DirEntry) bool { return templateName.MatchString(name) })
	for _, name := range names {
		text, _ := fs.ReadFile(src.FS, name)
		// A file without apiVersion, or one that a manifest includes, is a helper and not meant to be deployed by
		// itself.
		if manifestLine.Match(text) && !mayInclude(src, name) {
			notes = append(notes, fmt.Sprintf("%s is not deployed. To deploy it, add the file %s with the line \"templateSuffix: %s\". "+
				"Terragrunt copies that file only if include_in_copy names it.", name, path.Join(src.Root(), template.ConfigFile), path.Ext(name)))
		}
	}
	return notes
}

// mayInclude reports whether a manifest mentions a file, as a template does that includes it.
func mayInclude(src tree.Tree, file string) bool {
	manifests, _ := src.ManifestFiles()
	return slices.ContainsFunc(manifests, func(name string) bool {
		text, _ := fs.ReadFile(src.FS, name)
		return bytes.Contains(text, []byte(path.Base(file)))
	})
}
