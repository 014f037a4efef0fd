package template

import (
	"errors"
	"maps"
	"text/template"
	"time"

	"github.com/Masterminds/sprig/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// removedFunctions contains functions of sprig that would give a template access to the machine.
var removedFunctions = []string{"env", "expandenv", "getHostByName"}

// allFunctions returns all functions for the templates of a group, except those of text/template
// itself.
func allFunctions(g *group, s *templateSet) template.FuncMap {
	all := sprig.TxtFuncMap()
	for _, name := range removedFunctions {
		delete(all, name)
	}

	// These add functions, or replace those of sprig with the same names.
	for _, more := range []template.FuncMap{
		boundedFunctions(all), printingFunctions(all), mapFunctions(all, s), generate.OrderedFunctions(),
		generate.ClockFunctions(func() time.Time { return g.in.Now }),
		encodingFunctions(), bitFunctions(), lookupFunctions(g.in), fileFunctions(g), contextFunctions(g.in),
		{"include": s.include, "tpl": s.tpl, "required": required},
	} {
		maps.Copy(all, more)
	}
	return all
}

// required returns an error with the author's message if a value is missing.
func required(message string, value any) (any, error) {
	if value == nil || value == "" {
		return nil, errors.New(message)
	}
	return value, nil
}

// contextFunctions returns functions with information about the component and the cluster.
func contextFunctions(in Input) template.FuncMap {
	return template.FuncMap{
		"name":              func() string { return in.Name },
		"namespace":         func() string { return in.Namespace },
		"component":         func() componentView { return viewOf(in) },
		"componentDigest":   func() string { return in.Digest },
		"componentRevision": func() int64 { return int64(in.Revision) },
		"kubernetesVersion": func() any { return kubernetesVersion(in.KubeVersion) },
		"apiResources": func() any {
			// Tell the caller that the output can depend on any kind of the cluster, so a new CRD may change it.
			if in.NoteAPIs != nil {
				in.NoteAPIs(component.AskedAPIs{All: true})
			}
			return apiResources(in.APIVersions)
		},
	}
}
