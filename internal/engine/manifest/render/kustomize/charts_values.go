package kustomize

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"helm.sh/helm/v3/pkg/chartutil"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/kustomize/kyaml/yaml/merge2"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// entryValues returns the values that kustomize passes to Helm for an entry of helmCharts. It begins with valuesFile,
// or else the chart's values.yaml, and combines that with valuesInline. Each of additionalValuesFiles overrides the
// result.
func entryValues(files fs.FS, folder, chart string, entry types.HelmChart) (map[string]any, error) {
	if !slices.Contains([]string{"", "override", "merge", "replace"}, entry.ValuesMerge) {
		return nil, fmt.Errorf("valuesMerge is %q, but must be override, merge or replace", entry.ValuesMerge)
	}

	first := path.Join(chart, "values.yaml")
	if entry.ValuesFile != "" {
		first = path.Join(folder, entry.ValuesFile)
	}
	values, err := valuesIn(files, first)
	if err == nil && len(entry.ValuesInline) > 0 {
		values, err = withInline(values, entry)
	}
	if err != nil {
		return nil, err
	}

	for _, name := range entry.AdditionalValuesFiles {
		more, err := valuesIn(files, path.Join(folder, name))
		if err != nil {
			return nil, err
		}
		values = chartutil.MergeTables(more, values)
	}
	return values, nil
}

// valuesIn reads a file with values. A chart need not have one, and [newSurvey] reports other missing files.
func valuesIn(files fs.FS, name string) (map[string]any, error) {
	if !tree.Exists(files, name) {
		return map[string]any{}, nil
	}
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	var values map[string]any
	if err := object.UnmarshalYAML(text, &values); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return helm.Values(values), nil
}

// withInline combines the values of a file with valuesInline, as valuesMerge says. With "override", which is the
// default, the inline values win. With "merge", those of the file win, and "replace" ignores the file.
func withInline(values map[string]any, entry types.HelmChart) (map[string]any, error) {
	weak := values
	strong := entry.ValuesInline
	switch entry.ValuesMerge {
	case "replace":
		return strong, nil
	case "merge":
		weak, strong = strong, weak
	}

	under, errUnder := yaml.FromMap(weak)
	over, errOver := yaml.FromMap(strong)
	if err := errors.Join(errUnder, errOver); err != nil {
		return nil, err
	}
	merged, err := merge2.Merge(over, under, yaml.MergeOptions{})
	if err != nil {
		// The error of the library quotes the values.
		return nil, errors.New("valuesInline cannot be merged, because a value has another type in the file")
	}
	return merged.Map()
}
