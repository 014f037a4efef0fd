package render

import (
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// Needs returns the parts of a source that [Renderer.Render] reads. It evaluates nothing, and only opens
// kustomization files and the settings of their plugins and of templates. It uses Files and Values of the input.
func Needs(in spec.Input) (component.SourceNeeds, error) {
	src := tree.New(in.Files)
	if src.IsFile() {
		return component.SourceNeeds{Files: []string{src.Root()}}, nil
	}

	found := component.SourceNeeds{Folders: []string{src.Root()}}
	folder, err := src.Folder()
	// The formats have the same precedence as in [Renderer.Render]. For example, a kustomization file can be a
	// template.
	switch {
	case err != nil:
		// The path is not a folder of the source. The error is returned below.
	case src.IsChart():
		found.Charts = []string{src.Root()}
	case hasTemplates(in, folder):
		// Nothing is evaluated, so the time does not matter.
		return needsOfTemplates(templateInput(in, src, time.Time{}))
	case tree.KustomizationFile(src.FS, src.Root()) != "":
		return kustomize.Needs(src.FS, src.Root())
	default:
		found.Files, err = src.ManifestFiles()
	}
	return found, err
}

// needsOfTemplates returns the files of templates, and what their kustomizations name without any evaluation.
func needsOfTemplates(input template.Input) (component.SourceNeeds, error) {
	files, err := template.Needs(input)
	if err != nil {
		return component.SourceNeeds{}, err
	}
	// An outline is a kustomization file with its template actions blanked out.
	outlines, err := template.Outlines(input)
	if err != nil {
		return component.SourceNeeds{}, err
	}
	return kustomize.NeedsOfOutlines(input.FS, input.Path, files, outlines)
}
