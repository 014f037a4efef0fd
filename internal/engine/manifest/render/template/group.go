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
	outputs, problems := g.outputs(s)
	if len(problems) == 0 {
		problems = s.executeAll(ctx)
	}
	outputs = slices.DeleteFunc(outputs, func(out *output) bool { return out.content == nil })
	if g.included {
		outputs = append(outputs, g.kustomization(outputs)...)
	}
	return outputs, errors.Join(problems...)
}

// outputs reads the files of the group and parses those that are templates.
func (g *group) outputs(s *set) ([]*output, []error) {
	var outputs []*output
	var problems []error
	taken := map[string]string{}
	for _, source := range g.files {
		if isSetting(source) {
			continue
		}
		out, err := g.output(s, source)
		if other, again := taken[out.name]; again && err == nil {
			err = fmt.Errorf("its output file %q is also that of %q", out.name, other)
		}
		if err != nil {
			problems = append(problems, g.explain(s, source, err))
			continue
		}
		taken[out.name] = source
		outputs = append(outputs, out)
	}
	return outputs, problems
}

// output reads a file. The content of a template is still empty.
func (g *group) output(s *set, source string) (*output, error) {
	out := &output{name: source, source: source, ignored: g.isIgnored(source)}
	content, err := fs.ReadFile(g.in.FS, source)
	if err != nil {
		return out, err
	}
	if out.ignored || !strings.HasSuffix(source, g.config.suffix) {
		if content == nil {
			content = []byte{}
		}
		out.content = content
		return out, nil
	}
	out.name = strings.TrimSuffix(source, g.config.suffix)
	out.text = string(content)
	if !utf8.Valid(content) && (object.IsManifestFile(out.name) || path.Ext(out.name) == ".tpl") {
		out.text = string(object.UTF8(content))
	}
	if out.name == "" || strings.HasSuffix(out.name, "/") {
		return out, fmt.Errorf("the name consists only of the suffix %q", g.config.suffix)
	}
	return out, s.add(out)
}

// executeAll evaluates all templates. If a file changes the values, this does not affect other
// files.
func (s *set) executeAll(ctx context.Context) []error {
	var problems []error
	values := merge(s.group.values, nil)
	for number, out := range s.sources {
		if err := ctx.Err(); err != nil {
			return append(problems, err)
		}
		s.run = &run{ctx: ctx, values: values, most: cmp.Or(s.group.in.steps, maxSteps)}
		if err := s.execute(number); err != nil {
			problems = append(problems, s.group.explain(s, out.source, err))
		}
		if s.run.changed {
			values = merge(s.group.values, nil)
		}
	}
	return problems
}

// kustomization returns a kustomization file for an included folder without one. It lists all
// manifests in the folder and below.
func (g *group) kustomization(outputs []*output) []*output {
	var resources []string
	for _, out := range outputs {
		base := path.Base(out.name)
		name := g.relative(out.name)
		if path.Dir(out.name) == g.folder && slices.Contains(g.in.KustomizationFiles, base) {
			return nil
		}
		hidden := strings.HasPrefix(name, ".") || strings.Contains(name, "/.")
		if !hidden && !out.ignored && object.IsYAMLFile(base) {
			resources = append(resources, name)
		}
	}
	if len(resources) == 0 || len(g.in.KustomizationFiles) == 0 {
		return nil
	}
	text, err := yaml.Marshal(map[string]any{"resources": resources})
	if err != nil {
		return nil // a list of strings
	}
	return []*output{{name: path.Join(g.folder, g.in.KustomizationFiles[0]), content: text}}
}

// explain turns a message of text/template into an error about a file of the source.
func (g *group) explain(s *set, source string, err error) error {
	if known := (*object.Error)(nil); errors.As(err, &known) {
		return err
	}
	found := s.explain(err)
	origin := g.in.Origin(source)
	origin.Line = found.line
	return &object.Error{Origin: origin, Err: found}
}
