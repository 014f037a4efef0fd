package template

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// evaluate returns the files of the group for kustomize, without those that failed.
func (g *group) evaluate(ctx context.Context, session *generate.Session) ([]*output, error) {
	s := newSet(g, session)
	outputs, problems := g.readAndParseAll(s)
	if len(problems) == 0 {
		// A file that cannot be parsed may define templates that others use, which would cause misleading errors. So
		// nothing is executed unless all files are parsed.
		problems = s.executeAll(ctx)
	}

	// A template has no content if it has failed, or was not executed.
	outputs = slices.DeleteFunc(outputs, func(out *output) bool { return out.content == nil })
	if g.isIncluded {
		// The including kustomization names this folder, so kustomize needs a kustomization file in it.
		outputs = append(outputs, g.defaultKustomization(outputs)...)
	}
	return outputs, errors.Join(problems...)
}

// readAndParseAll reads the files of the group and parses those that are templates.
func (g *group) readAndParseAll(s *templateSet) ([]*output, []error) {
	var outputs []*output
	var problems []error
	sourceByOutput := map[string]string{}
	for _, source := range g.files {
		if isSettingsFile(source) {
			continue
		}

		out, err := g.readAndParse(s, source)
		if other, collides := sourceByOutput[out.name]; collides && err == nil {
			// For example, a.yaml.tpl loses its suffix, but a.yaml exists, too.
			err = fmt.Errorf("its output file %q is also that of %q", out.name, other)
		}
		if err != nil {
			problems = append(problems, g.fileError(s, source, err))
			continue
		}
		sourceByOutput[out.name] = source
		outputs = append(outputs, out)
	}
	return outputs, problems
}

// readAndParse reads a file. A template is parsed into the set, and gets its content when it is executed. The output
// is not nil, even after an error.
func (g *group) readAndParse(s *templateSet, source string) (*output, error) {
	out := &output{name: source, source: source, ignored: g.isIgnored(source)}
	content, err := fs.ReadFile(g.in.FS, source)
	if err != nil {
		return out, err
	}

	if out.ignored || !strings.HasSuffix(source, g.config.suffix) {
		// The file is no template, and is passed on as it is. A nil content would count as a failure.
		if content == nil {
			content = []byte{}
		}
		out.content = content
		return out, nil
	}

	out.name = strings.TrimSuffix(source, g.config.suffix)
	out.templateText = string(content)
	if !utf8.Valid(content) && (object.IsManifestFile(out.name) || path.Ext(out.name) == ".tpl") {
		// A manifest or a helper may be in UTF-16, as Windows PowerShell writes it. Other files may be binary.
		out.templateText = string(object.UTF8(content))
	}
	if out.name == "" || strings.HasSuffix(out.name, "/") {
		return out, fmt.Errorf("the name consists only of the suffix %q", g.config.suffix)
	}
	return out, s.addFile(out)
}

// executeAll evaluates all templates. If a file changes the values, this does not affect other
// files.
func (s *templateSet) executeAll(ctx context.Context) []error {
	var problems []error
	values := mergeValues(s.group.values, nil)
	for number, out := range s.sources {
		if err := ctx.Err(); err != nil {
			return append(problems, err)
		}

		s.run = &run{ctx: ctx, values: values, stepLimit: cmp.Or(s.group.in.steps, maxSteps)}
		if err := s.execute(number); err != nil {
			problems = append(problems, s.group.fileError(s, out.source, err))
		}
		if s.run.changedMap {
			// The file has called a function such as set, so the next one needs a fresh copy.
			values = mergeValues(s.group.values, nil)
		}
	}
	return problems
}

// defaultKustomization returns a kustomization file that lists the YAML files of the folder, at any depth, except for
// hidden and ignored ones. It returns nothing if the folder has its own kustomization file, or no such YAML files.
func (g *group) defaultKustomization(outputs []*output) []*output {
	var resources []string
	for _, out := range outputs {
		base := path.Base(out.name)
		name := g.relativePath(out.name)
		if path.Dir(out.name) == g.folder && slices.Contains(g.in.KustomizationFiles, base) {
			return nil
		}
		hidden := strings.HasPrefix(name, ".") || strings.Contains(name, "/.")
		if !hidden && !out.ignored && object.IsYAMLFile(base) {
			resources = append(resources, name)
		}
	}

	// The new file gets the first of the possible names, so the input must list at least one.
	if len(resources) == 0 || len(g.in.KustomizationFiles) == 0 {
		return nil
	}

	text, err := yaml.Marshal(map[string]any{"resources": resources})
	if err != nil {
		return nil // Encoding a list of strings cannot fail.
	}
	return []*output{{name: path.Join(g.folder, g.in.KustomizationFiles[0]), content: text}}
}

// fileError returns an error that names a file of the source and, if the message of text/template has one, the line.
func (g *group) fileError(s *templateSet, source string, err error) error {
	if known := (*object.Error)(nil); errors.As(err, &known) {
		return err // It already names its file.
	}

	found := s.problemOf(err)
	origin := g.in.Origin(source)
	origin.Line = found.line
	return &object.Error{Origin: origin, Err: found}
}
