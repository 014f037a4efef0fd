package inputs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

const localFileAdvice = `For a file beside your configuration, write values = [file("…")]`

// CheckValuesFile returns an error if an entry of values_files cannot name a file in any source.
func CheckValuesFile(name string) error {
	switch {
	case name == "":
		return errors.New("the path is empty. Name a file of the source, such as values-production.yaml")
	case strings.Contains(name, "://"):
		return errors.New("the path is a URL, but only files of the source are read. Download the file, and pass its content in values")
	case path.IsAbs(name) || strings.Contains(name, `\`):
		return fmt.Errorf("%q is not a path with forward slashes that is relative to the chart. %s", name, localFileAdvice)
	case strings.ContainsAny(name, "*?"):
		return fmt.Errorf("%q is a pattern. Name each file, in the order in which they apply", name)
	}
	return nil
}

// IgnoredLocalValues returns a warning if values_files seems to mean the values.yaml of the working directory,
// although it names that of the chart. Otherwise the text is empty.
func IgnoredLocalValues(valuesFiles []string, workingDir fs.FS) string {
	// Lists from Flux and Argo CD often begin with the chart's own file. Alone, that file changes nothing.
	if len(valuesFiles) != 1 || path.Clean(valuesFiles[0]) != "values.yaml" {
		return ""
	}

	hasFile := func(name string) bool {
		info, err := fs.Stat(workingDir, name)
		return err == nil && !info.IsDir()
	}
	// Beside a Chart.yaml, the file has the defaults of that chart.
	if !hasFile("values.yaml") || hasFile("Chart.yaml") {
		return ""
	}

	return "Paths in values_files are relative to the chart, so values.yaml names the chart's own defaults. " +
		"It does not name the file in the working directory. " + localFileAdvice + " instead."
}

// valuesFilesOf returns the paths of the values files from the root of the source.
func valuesFilesOf(c component.Component) []string {
	var names []string
	for _, name := range c.ValuesFiles {
		names = append(names, path.Join(c.Path, name))
	}
	return names
}

// readValuesFiles reads the layers of values_files. It reports the problems of all files together.
func readValuesFiles(ctx context.Context, c component.Component, in *Set) (layers []layer, err error) {
	if len(c.ValuesFiles) == 0 {
		return nil, nil
	}

	// The source stays open, so that the rendering gets the files that belong to these values.
	in.opened, err = in.open(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := requireChart(tree.New(spec.Files{FS: in.opened.FS, Path: c.Path})); err != nil {
		return nil, err
	}
	// The rendering reports an invalid values.yaml.
	defaults, _ := documentsIn(in.opened.FS, path.Join(c.Path, "values.yaml"), c.HelmVersion)
	in.Defaults = MergeValues(defaults...)

	reader := valuesFileReader{stored: in.opened.FS, helmVersion: c.HelmVersion}
	if c.Decryption != nil {
		reader.decrypted = decrypt.OnDemand(ctx, in.opened.FS, in.keys)
	}

	var problems []error
	for _, name := range valuesFilesOf(c) {
		found, err := reader.layers(name)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err != nil {
			problems = append(problems, &fault.InputError{Field: component.ValuesFilesInput, Err: err})
		}
		layers = append(layers, found...)
	}
	return layers, errors.Join(problems...)
}

// requireChart returns an error unless the source is a Helm chart, because nothing else has values files.
func requireChart(src tree.Tree) error {
	if src.IsChart() {
		return nil
	}
	// If path leads nowhere, that is the mistake to report.
	if _, err := src.Folder(); err != nil {
		return fault.SourceErrors(err)
	}
	return &fault.InputError{
		Field: component.ValuesFilesInput,
		Err: fmt.Errorf(
			"only a Helm chart can have values_files, but %s has no Chart.yaml. Set path to the folder of the chart, or use values", src.FolderName()),
	}
}

// valuesFileReader reads the values files of a source. stored has the files as they are in the source, and decrypted
// has them after SOPS. The latter is nil for a component without the block decryption.
type valuesFileReader struct {
	stored, decrypted fs.FS
	helmVersion       int
}

// layers returns the values of one file: one layer, or a public and a secret one if a document is encrypted.
// As in Helm 4, the documents of a file are merged with each other before they override other files.
func (r valuesFileReader) layers(name string) ([]layer, error) {
	stored, err := documentsIn(r.stored, name, r.helmVersion)
	switch {
	case err != nil:
		return nil, err
	case !slices.ContainsFunc(stored, isEncrypted):
		return []layer{{values: MergeValues(stored...)}}, nil
	case r.decrypted == nil:
		return nil, fmt.Errorf("the file %q is encrypted with SOPS. To decrypt it, add a decryption block to the component", name)
	}

	decrypted, err := documentsIn(r.decrypted, name, r.helmVersion)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(decrypted, isEncrypted) {
		// The decryption has not recognised the file. Its ciphertext must not be used as values.
		return nil, fmt.Errorf("the file %q is encrypted with SOPS, but not in the form that SOPS writes. Save it as UTF-8, or encrypt it again", name)
	}
	return decryptedLayers(MergeValues(decrypted...), MergeValues(stored...)), nil
}

// documentsIn parses a values file of a source, and returns the documents that a version of Helm reads.
func documentsIn(files fs.FS, name string, helmVersion int) ([]map[string]any, error) {
	if !fs.ValidPath(name) {
		return nil, fmt.Errorf("the file %q is outside the source. Use a source that contains both the chart and the file, "+
			"and set path to the chart. %s", name, localFileAdvice)
	}
	switch info, err := fs.Stat(files, name); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("the source has no file %q. %s. Paths in values_files are relative to the chart. %s",
			name, yamlFilesIn(files, path.Dir(name)), localFileAdvice)
	case err == nil && info.IsDir():
		return nil, fmt.Errorf("%q is a folder. %s. Name each file", name, yamlFilesIn(files, name))
	}

	text, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	documents, err := decodeDocuments(text, helmVersion)
	if err != nil {
		return nil, unquotedError(fmt.Sprintf("the file %q", name), err)
	}
	return documents, nil
}

// yamlFilesIn returns a sentence about the files that the user may have meant.
func yamlFilesIn(files fs.FS, folder string) string {
	entries, err := fs.ReadDir(files, folder)
	if err != nil {
		return "The folder does not exist"
	}
	var names []string
	for _, entry := range entries {
		if !entry.IsDir() && object.IsYAMLFile(strings.ToLower(entry.Name())) {
			names = append(names, entry.Name())
		}
	}
	if len(names) == 0 {
		return "The folder has no YAML files"
	}
	return "YAML files in the folder: " + phrase.Listed(names)
}
