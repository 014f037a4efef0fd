package kustomize

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// Needs returns the parts of a source that the kustomization in a folder reads.
func Needs(source fs.FS, folder string) (component.SourceNeeds, error) {
	n := needs{files: source, SourceNeeds: component.SourceNeeds{Folders: []string{folder}}}
	err := n.kustomization(folder)
	return n.SourceNeeds, err
}

// NeedsOfOutlines is like [Needs], but for a folder of templates. It takes their files and [template.Outlines].
func NeedsOfOutlines(
	source fs.FS, folder string, files []string, outlines map[string][]byte,
) (component.SourceNeeds, error) {
	n := needs{
		files:       source,
		outlines:    outlines,
		SourceNeeds: component.SourceNeeds{Folders: []string{folder}, Files: files},
	}
	err := n.outline(folder)
	return n.SourceNeeds, err
}

// NeedsOfBase is like [Needs], but for a base in a git repository, which can only be a kustomization.
func NeedsOfBase(repository fs.FS, folder string) (component.SourceNeeds, error) {
	var none component.SourceNeeds
	switch info, err := fs.Stat(repository, folder); {
	case errors.Is(err, fs.ErrNotExist):
		return none, fmt.Errorf("the repository has no folder %q. In the URL, // separates the repository from the folder", folder)
	case err != nil:
		return none, err
	case !info.IsDir() || tree.KustomizationFile(repository, folder) == "":
		return none, fmt.Errorf("%q is not a folder with a kustomization file. For plain manifests, use source.git in another component", folder)
	}
	return Needs(repository, folder)
}

// needs follows the entries of kustomization files. It leaves their mistakes to [newSurvey].
type needs struct {
	component.SourceNeeds
	files fs.FS
	// outlines replace the kustomization files of templates; nil without templates.
	outlines map[string][]byte
}

func (n *needs) outline(folder string) error {
	k := new(types.Kustomization)
	text := n.outlines[folder]
	if object.CheckAliases(text) == nil {
		// Blanks can have the wrong type, but the other fields are still read.
		_ = yaml.Unmarshal(text, k)
	}
	k.FixKustomization()
	k.HelmCharts = nil
	return n.entries(folder, k)
}

func (n *needs) kustomization(folder string) error {
	var problems []error
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		problems = append(problems, n.entry(path.Join(folder, name)))
	}
	file := tree.KustomizationFile(n.files, folder)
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
	k := new(types.Kustomization)
	if err := k.Unmarshal(text); err == nil {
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
			problems = append(problems, n.listed(folder, list, entry))
		}
		if list.kind == pluginEntry && len(list.entries) > 0 {
			// The settings of plugins are only known during the build, and can name any file here.
			problems = append(problems, n.everything(folder))
		}
	}
	return errors.Join(problems...)
}

// listed adds what one entry of a kustomization file refers to.
func (n *needs) listed(folder string, list entryList, entry string) error {
	target := path.Join(folder, entry)
	switch {
	case list.kind == pluginEntry && strings.Contains(entry, "\n"):
		return n.pluginFiles(folder, []byte(entry))
	case n.outlines != nil && strings.Contains(entry, template.Blank):
		return nil
	case isRemote(n.files, entry, target):
		if base, ok := gitBase(list, entry); ok {
			n.Bases = append(n.Bases, base)
		}
		return nil
	}
	known := len(n.Files)
	err := n.entry(target)
	if err != nil || list.kind != pluginEntry {
		return err
	}
	var problems []error
	for i, file := range n.Files {
		if i >= known || strings.HasPrefix(file, target+"/") {
			// A file that cannot be read is reported when it is selected.
			settings, _ := fs.ReadFile(n.files, file)
			problems = append(problems, n.pluginFiles(folder, settings))
		}
	}
	return errors.Join(problems...)
}

// pluginFiles adds the files above a folder that the settings of its plugins name.
func (n *needs) pluginFiles(folder string, settings []byte) error {
	settings = object.UTF8(settings)
	if !bytes.Contains(settings, []byte("../")) {
		return nil
	}
	var problems []error
	found, _ := object.Decode(object.Origin{}, tree.QuoteWords(settings))
	for _, manifest := range found {
		for _, entry := range pluginPaths("", manifest.Object.Object) {
			if name := withoutKey(entry); strings.Contains(name, "../") {
				problems = append(problems, n.entry(path.Join(folder, name)))
			}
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
	case slices.Contains(n.Folders, target):
	case n.outlines == nil:
		n.Folders = append(n.Folders, target)
		return n.kustomization(target)
	case n.outlines[target] != nil:
		n.Folders = append(n.Folders, target)
		return n.outline(target)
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
		remote := component.RemoteChart{Folder: at, Repository: entry.Repo, Name: entry.Name, Version: entry.Version}
		n.Remote = append(n.Remote, remote)
	}
	return nil
}
