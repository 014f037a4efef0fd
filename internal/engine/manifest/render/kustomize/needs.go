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
	err := n.addKustomization(folder)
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
	err := n.addOutline(folder)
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

// addOutline adds what the kustomization file in a folder of templates names. It reads the file's outline, in which
// the template actions are blanked out.
func (n *needs) addOutline(folder string) error {
	k := new(types.Kustomization)
	text := n.outlines[folder]
	// A text whose YAML aliases would take too much memory is not parsed.
	if object.CheckAliases(text) == nil {
		// Blanks can have the wrong type, but the other fields are still read.
		_ = yaml.Unmarshal(text, k)
	}
	k.FixKustomization()
	// The rendering refuses charts in a kustomization with templates.
	k.HelmCharts = nil
	return n.addEntries(folder, k)
}

// addKustomization adds the kustomization file of a folder, if there is one, and all that it refers to.
func (n *needs) addKustomization(folder string) error {
	// Every accepted name is added, so that the rendering can refuse a folder with two such files.
	var problems []error
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		problems = append(problems, n.addPath(path.Join(folder, name)))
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

	// The rendering reports a file that cannot be parsed.
	k := new(types.Kustomization)
	if err := k.Unmarshal(text); err == nil {
		k.FixKustomization()
		problems = append(problems, n.addEntries(folder, k))
	}
	return errors.Join(problems...)
}

// addEntries adds the charts, files and folders that a kustomization in a folder refers to.
func (n *needs) addEntries(folder string, k *types.Kustomization) error {
	var problems []error
	for _, entry := range k.HelmCharts {
		if at, valid := chartFolder(folder, k, entry); valid {
			problems = append(problems, n.addChart(at, entry))
		}
	}

	for _, list := range entriesOf(k) {
		for _, entry := range list.entries {
			problems = append(problems, n.addEntry(folder, list, entry))
		}
		if list.kind == pluginEntry && len(list.entries) > 0 {
			// The settings of plugins are only known during the build, and can name any file here.
			problems = append(problems, n.addAllFiles(folder))
		}
	}
	return errors.Join(problems...)
}

// addEntry adds what one entry of a kustomization file refers to.
func (n *needs) addEntry(folder string, list entryList, entry string) error {
	target := path.Join(folder, entry)
	switch {
	case list.kind == pluginEntry && strings.Contains(entry, "\n"):
		// The entry is no path, but the settings of a generator or transformer.
		return n.addPluginFiles(folder, []byte(entry))
	case n.outlines != nil && strings.Contains(entry, template.Blank):
		// A template computes the path, so it is not known yet.
		return nil
	case isRemote(n.files, entry, target):
		// A base in git is downloaded before the rendering, and a remote file during it.
		if base, ok := gitBase(list, entry); ok {
			n.Bases = append(n.Bases, base)
		}
		return nil
	}

	countBefore := len(n.Files)
	err := n.addPath(target)
	if err != nil || list.kind != pluginEntry {
		return err
	}

	// The entry leads to the settings of plugins, which can name more files. They are in the files that were just
	// added, or in those of the target folder that an earlier entry has added.
	var problems []error
	for i, file := range n.Files {
		if i >= countBefore || strings.HasPrefix(file, target+"/") {
			// A file that cannot be read is reported when it is selected.
			settings, _ := fs.ReadFile(n.files, file)
			problems = append(problems, n.addPluginFiles(folder, settings))
		}
	}
	return errors.Join(problems...)
}

// addPluginFiles adds the files above a folder that the settings of its plugins name. [needs.addEntries] adds all
// files inside the folder anyway.
func (n *needs) addPluginFiles(folder string, settings []byte) error {
	settings = object.UTF8(settings)
	if !bytes.Contains(settings, []byte("../")) {
		return nil
	}

	var problems []error
	found, _ := object.DecodeForKustomize(object.Origin{}, tree.QuoteWords(settings))
	for _, manifest := range found {
		for _, entry := range pluginPaths("", manifest.Object.Object) {
			if name := withoutKey(entry); strings.Contains(name, "../") {
				problems = append(problems, n.addPath(path.Join(folder, name)))
			}
		}
	}
	return errors.Join(problems...)
}

// addPath adds a file, or a folder together with all that its kustomization refers to.
func (n *needs) addPath(target string) error {
	switch info, err := fs.Stat(n.files, target); {
	case errors.Is(err, fs.ErrNotExist), !fs.ValidPath(target):
		// The rendering reports a path that is missing or outside the source, if it needs it.
	case err != nil:
		return err
	case !info.IsDir():
		n.Files = append(n.Files, target)
	case slices.Contains(n.Folders, target):
		// The folder was visited before. This also ends cycles.
	case n.outlines == nil:
		// The source has no templates.
		n.Folders = append(n.Folders, target)
		return n.addKustomization(target)
	case n.outlines[target] != nil:
		// With templates, only the kustomizations of the evaluated folders count.
		n.Folders = append(n.Folders, target)
		return n.addOutline(target)
	}
	return nil
}

// addAllFiles adds all regular files in and below a folder.
func (n *needs) addAllFiles(folder string) error {
	return fs.WalkDir(n.files, folder, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			n.Files = append(n.Files, name)
		}
		return err
	})
}

// addChart adds the chart of an entry of helmCharts. at is the folder in which kustomize looks for it.
func (n *needs) addChart(at string, entry types.HelmChart) error {
	switch _, err := fs.Stat(n.files, path.Join(at, "Chart.yaml")); {
	case err == nil && !slices.Contains(n.Charts, at):
		n.Charts = append(n.Charts, at)
	case !errors.Is(err, fs.ErrNotExist):
		// The error is nil for a chart that was added before.
		return err
	case entry.Repo != "":
		// The source lacks the chart, so it has to be downloaded.
		if entry.Devel && entry.Version == "" {
			// This is what Helm's --devel means: the latest version, even a pre-release.
			entry.Version = ">0.0.0-0"
		}
		remote := component.RemoteChart{Folder: at, Repository: entry.Repo, Name: entry.Name, Version: entry.Version}
		n.Remote = append(n.Remote, remote)
	}
	return nil
}
