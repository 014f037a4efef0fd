package render

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"time"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

// Needs returns the parts of a source that [Renderer.Render] reads. It evaluates nothing, and only opens
// kustomization files and the settings of templates. It uses FS, Path, Inline and Values of the input.
func Needs(in Input) (component.SourceNeeds, error) {
	n := needs{files: in.FS, SourceNeeds: component.SourceNeeds{Folders: []string{in.root()}}}
	folder, err := subfolder(in)
	switch {
	case err != nil:
	case exists(folder, "Chart.yaml"):
		n.Charts = []string{in.root()}
	case in.hasTemplates(folder):
		n.Files, err = template.Needs(in.templateInput(time.Time{}))
	case kustomizationFile(in.FS, in.root()) != "":
		err = n.kustomization(in.root())
	default:
		n.Files, err = in.manifestFiles()
	}
	return n.SourceNeeds, err
}

// needs follows the entries of kustomization files. It leaves their mistakes to [survey].
type needs struct {
	component.SourceNeeds
	files fs.FS
}

func (n *needs) kustomization(folder string) error {
	var problems []error
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		problems = append(problems, n.entry(path.Join(folder, name)))
	}
	file := kustomizationFile(n.files, folder)
	if file == "" {
		return errors.Join(problems...)
	}
	text, err := fs.ReadFile(n.files, file)
	if err != nil {
		return err
	}
	if err := object.CheckAliases(text); err != nil {
		return &object.Error{Origin: object.Origin{File: file}, Err: err}
	}
	if k := new(types.Kustomization); k.Unmarshal(text) == nil {
		k.FixKustomization()
		problems = append(problems, n.entries(folder, k))
	}
	return errors.Join(problems...)
}

func (n *needs) entries(folder string, k *types.Kustomization) error {
	var problems []error
	for _, entry := range k.HelmCharts {
		if at, valid := chartFolder(folder, k, entry); valid {
			problems = append(problems, n.chart(at, entry))
		}
	}
	for _, list := range entriesOf(k) {
		for _, entry := range list.entries {
			problems = append(problems, n.entry(path.Join(folder, entry)))
		}
		if list.kind == pluginEntry && len(list.entries) > 0 {
			// The settings of plugins are only known during the build, and can name any file here.
			problems = append(problems, n.everything(folder))
		}
	}
	return errors.Join(problems...)
}

func (n *needs) entry(target string) error {
	switch info, err := fs.Stat(n.files, target); {
	case errors.Is(err, fs.ErrNotExist), !fs.ValidPath(target):
	case err != nil:
		return err
	case !info.IsDir():
		n.Files = append(n.Files, target)
	case !slices.Contains(n.Folders, target):
		n.Folders = append(n.Folders, target)
		return n.kustomization(target)
	}
	return nil
}

func (n *needs) everything(folder string) error {
	return fs.WalkDir(n.files, folder, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			n.Files = append(n.Files, name)
		}
		return err
	})
}

func (n *needs) chart(at string, entry types.HelmChart) error {
	switch _, err := fs.Stat(n.files, path.Join(at, "Chart.yaml")); {
	case err == nil && !slices.Contains(n.Charts, at):
		n.Charts = append(n.Charts, at)
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case entry.Repo != "":
		if entry.Devel && entry.Version == "" {
			entry.Version = ">0.0.0-0"
		}
		n.Remote = append(n.Remote, component.RemoteChart{Folder: at, Repository: entry.Repo, Name: entry.Name, Version: entry.Version})
	}
	return nil
}

// IsChart reports whether the folder of a component is a Helm chart.
func IsChart(in Input) bool { return exists(in.FS, path.Join(in.root(), "Chart.yaml")) }
