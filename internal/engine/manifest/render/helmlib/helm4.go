package helmlib

import (
	"path/filepath"
	"slices"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	wrapper "github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib/probe/common"
)

// helm4 is the library of Helm 4. Its steps are those of [helm3], but the libraries share no types.
type helm4 struct{}

// Supports implements [Library].
func (helm4) Supports(required, kubeVersion string) bool {
	// Helm 4 ignores the suffix of a distribution.
	version, err := common.ParseKubeVersion(kubeVersion)
	return err == nil && chartutil.IsCompatibleRange(required, version.String())
}

// Validate implements [Library].
func (helm4) Validate(values map[string]any, schema []byte) error {
	return util.ValidateAgainstSingleSchema(values, schema)
}

// Load implements [Library].
func (h helm4) Load(files []File) (*Chart, error) {
	buffered := func(f File) *archive.BufferedFile { return &archive.BufferedFile{Name: f.Name, Data: f.Data} }
	loaded, err := loader.LoadFiles(mapped(files, buffered))
	if err != nil {
		return nil, err
	}

	m := loaded.Metadata
	required := mapped(m.Dependencies, func(d *chart.Dependency) string { return d.Name })
	return &Chart{
		Metadata: Metadata{m.Name, m.Version, m.AppVersion, m.Type, m.KubeVersion, m.Deprecated},
		Missing:  without(required, mapped(loaded.Dependencies(), (*chart.Chart).Name)),
		Content:  h.part(loaded, ""),
		Configure: func(values map[string]any) (*Configured, error) {
			// Helm changes the chart and the values, so each call gets copies.
			return h.configure(h.clone(loaded), copyValues(values))
		},
	}, nil
}

// clone copies what Helm changes when it processes the dependencies of a chart.
func (h helm4) clone(loaded *chart.Chart) *chart.Chart {
	c := shallowCopy(loaded)
	c.Metadata = shallowCopy(c.Metadata)
	c.Values = copyValues(c.Values)
	c.Metadata.Dependencies = mapped(c.Metadata.Dependencies, shallowCopy)
	c.SetDependencies(mapped(c.Dependencies(), h.clone)...)
	return c
}

// configure drops the subcharts that the values disable, and merges the values with the defaults. It changes c.
func (h helm4) configure(c *chart.Chart, values map[string]any) (*Configured, error) {
	if err := chartutil.ProcessDependencies(c, values); err != nil {
		return nil, err
	}
	merged, err := util.CoalesceValues(c, values)
	if err != nil {
		return nil, err
	}

	return &Configured{
		Part:   h.part(c, ""),
		Values: merged,
		CRDs: mapped(c.CRDObjects(), func(crd chart.CRD) File {
			return File{filepath.ToSlash(crd.Filename), crd.File.Data}
		}),
		evaluate: func(r Release, cluster Cluster, values map[string]any) (map[string]string, error) {
			return h.evaluate(c, r, cluster, values)
		},
	}, nil
}

// part describes a chart and its subcharts without Helm's types. folder is its place below the root chart.
func (h helm4) part(c *chart.Chart, folder string) Part {
	file := func(f *common.File) File { return File{f.Name, f.Data} }
	keywords := c.Metadata.Keywords
	sources := c.Metadata.Sources
	return Part{
		Name:      c.Name(),
		Folder:    folder,
		Templates: mapped(c.Templates, file),
		Files:     mapped(c.Files, file),
		Defaults:  c.Values,
		Schema:    c.Schema,
		Subcharts: mapped(c.Dependencies(), func(sub *chart.Chart) Part {
			return h.part(sub, folder+"charts/"+sub.Name()+"/")
		}),
		dependencies: mapped(c.Metadata.Dependencies, func(d *chart.Dependency) dependency {
			return dependency{d.Name, d.Alias, d.Condition, d.Tags}
		}),
		prepare: func(templates []File) {
			c.Templates = mapped(templates, func(f File) *common.File { return &common.File{Name: f.Name, Data: f.Data} })
			// The template function sortAlpha sorts in place, so an earlier evaluation may have changed these lists.
			c.Metadata.Keywords = slices.Clone(keywords)
			c.Metadata.Sources = slices.Clone(sources)
		},
	}
}

// evaluate runs the templates of a chart with values that are merged already. It returns the output of each.
func (helm4) evaluate(c *chart.Chart, r Release, cluster Cluster, values common.Values) (map[string]string, error) {
	version, err := common.ParseKubeVersion(r.KubeVersion)
	if err != nil {
		return nil, err
	}
	caps := common.DefaultCapabilities.Copy()
	caps.KubeVersion = *version
	caps.APIVersions = r.APIVersions

	options := common.ReleaseOptions{
		Name:      r.Name,
		Namespace: r.Namespace,
		Revision:  r.Revision,
		IsInstall: r.IsInstall,
		IsUpgrade: r.IsUpgrade,
	}
	// The values are merged already, so Helm gets none to merge.
	withoutDefaults := &chart.Chart{Metadata: c.Metadata}
	top, err := util.ToRenderValuesWithSchemaValidation(withoutDefaults, nil, options, caps, skipSchema)
	if err != nil {
		return nil, err
	}
	top["Values"] = values
	if r.Probe != nil {
		// The wrapper acts like Helm's .Capabilities, but notes which API versions the templates ask for.
		top["Capabilities"] = &wrapper.Capabilities{Capabilities: *caps, Probe: r.Probe}
	}
	return engine.RenderWithClientProvider(c, top, cluster)
}
