package render

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

var (
	templateName = regexp.MustCompile(`\.ya?ml\.(tpl|tmpl|gotmpl|template)$`)
	manifestLine = regexp.MustCompile(`(?m)^\x{FEFF}?\{?apiVersion:`)
)

// SkippedTemplates returns a note for each manifest such as web.yaml.tpl in a folder of plain YAML that lacks
// the settings file. It takes the whole source, because [Needs] can leave such files out.
func SkippedTemplates(in Input) (notes []string) {
	if in.Files.Inline || IsFile(in) || IsChart(in) || kustomizationFile(in.Files.FS, in.root()) != "" ||
		exists(in.Files.FS, path.Join(in.root(), template.ConfigFile)) {
		return nil
	}
	// The rendering reports files that it needs and cannot read.
	names, _ := in.visibleFiles(func(name string, _ fs.DirEntry) bool { return templateName.MatchString(name) })
	for _, name := range names {
		if text, _ := fs.ReadFile(in.Files.FS, name); manifestLine.Match(text) && !in.mayInclude(name) {
			notes = append(notes, fmt.Sprintf("%s is not deployed. To deploy it, add the file %s with the line \"templateSuffix: %s\". "+
				"Terragrunt copies that file only if include_in_copy names it.", name, path.Join(in.root(), template.ConfigFile), path.Ext(name)))
		}
	}
	return notes
}

// mayInclude reports whether a manifest mentions a file, as a template does that includes it.
func (in Input) mayInclude(file string) bool {
	manifests, _ := in.manifestFiles()
	return slices.ContainsFunc(manifests, func(name string) bool {
		text, _ := fs.ReadFile(in.Files.FS, name)
		return bytes.Contains(text, []byte(path.Base(file)))
	})
}
