// Package helmlib puts the libraries of Helm 3 and Helm 4 behind one interface. Each loads charts,
// merges values and evaluates templates in its own way, and nothing here imitates them.
//
// The steps are separate, so that a caller can repeat a later one without the earlier ones. No step
// changes the result of an earlier one. Charts are not safe for concurrent use.
//
// Both libraries of Helm are linked. They treat null values differently, so no single rendering matches both.
package helmlib

import (
	"slices"

	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib/probe"
)

// Library is one major version of Helm.
type Library interface {
	// Load parses the files of a chart.
	Load(files []File) (*Chart, error)
	// Supports reports whether a version of Kubernetes is in the range that a chart requires.
	Supports(required, kubeVersion string) bool
	// Validate checks values against the schema of one chart.
	Validate(values map[string]any, schema []byte) error
	// Split returns the documents of an evaluated template.
	Split(text string) []string
}

// Of returns Helm 4 for the version 4, and Helm 3 for any other.
func Of(version int) Library {
	if version == 4 {
		return helm4{}
	}
	return helm3{}
}

// File is a file of a chart. Nobody changes its data.
type File struct {
	Name string
	Data []byte
}

// Metadata is what Chart.yaml says.
type Metadata struct {
	Name, Version, AppVersion, Type, KubeVersion string
	Deprecated                                   bool
}

// Chart is a loaded chart.
type Chart struct {
	Metadata
	// Missing are the dependencies of Chart.yaml that the folder charts/ lacks.
	Missing []string
	// Content is the chart with all of its subcharts, under their own names.
	Content Part
	// Configure merges values with those of the chart, and chooses the subcharts.
	Configure func(values map[string]any) (*Configured, error)
}

// Configured is a chart with the values of a user.
type Configured struct {
	Part
	// Values are the merged values. Callers only read them.
	Values map[string]any
	// CRDs are the files of all crds/ folders. Their paths begin with the name of the chart, and have
	// slashes on every system.
	CRDs []File

	evaluate func(Release, Cluster, map[string]any) (map[string]string, error)
}

// Part is the chart itself, or a subchart. A [Configured] has only those that the values enable.
type Part struct {
	// Name is the name or the alias. Folder is its place below the chart, such as "charts/redis/".
	Name, Folder     string
	Templates, Files []File
	Defaults         map[string]any
	Schema           []byte
	Subcharts        []Part

	dependencies []dependency
	// prepare gives the library the templates to evaluate, and undoes what earlier ones have changed.
	prepare func(templates []File)
}

// Release is what templates see apart from the values.
type Release struct {
	Name, Namespace      string
	Revision             int
	IsInstall, IsUpgrade bool
	KubeVersion          string
	APIVersions          []string
	// Probe observes how templates use APIVersions; nil to give them Helm's own capabilities.
	Probe probe.Probe
}

// Cluster answers the function lookup.
type Cluster interface {
	GetClientFor(apiVersion, kind string) (client dynamic.NamespaceableResourceInterface, namespaced bool, err error)
}

// Evaluate returns the output of each template, by a path that begins with the name of the chart.
// replaced contains other texts for templates, by [Part.Folder] and name.
func (c *Configured) Evaluate(release Release, cluster Cluster, replaced map[string][]byte) (map[string]string, error) {
	c.setTemplates(replaced)
	return c.evaluate(release, cluster, copyValues(c.Values))
}

// setTemplates gives Helm the templates of a chart and its subcharts for the next evaluation. Those that replaced
// lacks get their original text.
func (p Part) setTemplates(replaced map[string][]byte) {
	p.prepare(mapped(p.Templates, func(file File) File {
		if text, ok := replaced[p.Folder+file.Name]; ok {
			file.Data = text
		}
		return file
	}))
	for _, subchart := range p.Subcharts {
		subchart.setTemplates(replaced)
	}
}

// without removes the present names from the required ones.
func without(required, present []string) []string {
	return slices.DeleteFunc(required, func(name string) bool { return slices.Contains(present, name) })
}
