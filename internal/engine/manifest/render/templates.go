package render

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

// hasTemplates reports whether the files of a folder without a chart are templates. This is the
// case if the folder contains a settings file, or if the user sets values, even empty ones.
// Otherwise, the files are not evaluated, whatever they contain.
func hasTemplates(in Input, folder fs.FS) bool {
	return in.Values != nil || exists(folder, template.ConfigFile)
}

// RemoveUnevaluated removes objects whose names are still templates, and returns an error for each.
func (out *Output) RemoveUnevaluated() error {
	var problems []error
	out.Manifests = slices.DeleteFunc(out.Manifests, func(manifest object.Manifest) bool {
		id := manifest.ID()
		if !strings.Contains(id.Name+id.Namespace, "{{") {
			return false
		}
		problems = append(problems, &object.Error{
			ID: id, Origin: manifest.Origin, Err: errors.New("its name and namespace must not contain {{"),
		})
		return true
	})
	return errors.Join(problems...)
}

// notTemplates explains errors in files that look like templates, but were not evaluated.
func notTemplates(src Tree, err error) error {
	if err == nil {
		return nil
	}
	files := filesWithBraces(src)
	problems := object.Problems(err)
	for i, problem := range problems {
		if !slices.ContainsFunc(files, func(name string) bool { return strings.Contains(problem.Error(), name) }) {
			continue
		}
		const explained = "%w. This file contains {{, but it is not a template, because the component has no values. To evaluate it, set " +
			"values = {}"
		if known := new(object.Error); errors.As(problem, &known) {
			problems[i] = &object.Error{ID: known.ID, Origin: known.Origin, Err: fmt.Errorf(explained, known.Err)}
			continue
		}
		problems[i] = fmt.Errorf(explained, problem)
	}
	return errors.Join(problems...)
}

// filesWithBraces returns the manifests of the folder that contain double braces.
func filesWithBraces(src Tree) []string {
	files, _ := src.ManifestFiles()
	return slices.DeleteFunc(files, func(name string) bool {
		text, err := fs.ReadFile(src.FS, name)
		return err != nil || !bytes.Contains(text, []byte("{{"))
	})
}

// renderTemplates evaluates templates and renders the result. It evaluates them twice, to find the
// values that change each time.
func (r *Renderer) renderTemplates(ctx context.Context, in Input, src Tree) (*Output, error) {
	input := templateInput(in, src, time.Now())
	first, err := template.Evaluate(ctx, input)
	if first == nil {
		return nil, err
	}
	out, invalid := r.renderEvaluated(ctx, in, src, first, err)
	if err := errors.Join(err, invalid); err != nil || in.ForComparison {
		return out, err
	}
	again, err := evaluateAgain(ctx, input)
	if err != nil {
		return nil, err
	}
	if first.Equal(again) {
		return out, nil
	}
	other, err := r.renderEvaluated(ctx, in, src, again, nil)
	if err != nil {
		return nil, err
	}
	out.MarkUnstable(other)
	return out, nil
}

// evaluateAgain evaluates the templates at another time of the clock. They may fail at that time,
// for example because something has expired. That is not an error now.
func evaluateAgain(ctx context.Context, input template.Input) (*template.Result, error) {
	now := input.Now
	input.Now, input.ForComparison = otherTime(now), true
	again, err := template.Evaluate(ctx, input)
	if err != nil {
		input.Now = now
		again, err = template.Evaluate(ctx, input)
	}
	return again, err
}

// templateInput returns the input of the templates.
func templateInput(in Input, src Tree, now time.Time) template.Input {
	input := template.Input{
		FS: src.FS, Path: src.Root(), Origin: src.Origin, Foreign: basesFolder,
		KustomizationFiles: konfig.RecognizedKustomizationFileNames(),
		Values:             in.Values, Name: in.Release.Name, Namespace: in.Release.Namespace, Revision: in.Release.Revision,
		Digest:    in.Component.Digest,
		Component: in.Component.Name, Dependencies: in.Component.Dependencies, ForComparison: in.ForComparison,
		KubeVersion: in.Release.KubeVersion, APIVersions: in.Release.APIVersions,
		SourceDigest: in.Component.SourceDigest, SourceRevision: in.Component.SourceRevision,
		Lookup: in.Lookup, Now: now, Generated: in.Generated,
	}
	if input.KubeVersion == "" {
		input.KubeVersion = defaultKubeVersion
	}
	if len(input.APIVersions) == 0 {
		input.APIVersions = DefaultAPIVersions()
	}
	return input
}

// renderEvaluated renders the evaluated files. If some templates have failed, it still reads the
// other files, unless a kustomization needs all of them.
func (r *Renderer) renderEvaluated(
	ctx context.Context, in Input, src Tree, result *template.Result, failed error,
) (*Output, error) {
	src.Source, src.FS, src.Evaluated, src.Incomplete = src.FS, result.FS, result, failed != nil
	if src.Incomplete && namesKustomization(src) {
		return nil, nil
	}
	out, err := r.renderManifests(ctx, in, src)
	if out != nil {
		out.Notes, out.Generated = append(out.Notes, result.Notes...), result.Generated
	}
	return out, err
}

// namesKustomization reports whether the folder of the source has a kustomization file, possibly
// with the suffix of a template.
func namesKustomization(src Tree) bool {
	entries, _ := fs.ReadDir(src.Source, src.Root())
	return slices.ContainsFunc(konfig.RecognizedKustomizationFileNames(), func(name string) bool {
		return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return strings.HasPrefix(entry.Name(), name) })
	})
}

// Decode parses the manifests of a file. For an evaluated file, their lines are those of the
// template.
func (t Tree) Decode(file string, text []byte) ([]object.Manifest, error) {
	found, err := object.Decode(t.Origin(file), quoteWords(object.UTF8(text)))
	if t.Evaluated == nil || !t.Evaluated.Evaluated(file) {
		return found, err
	}
	for i := range found {
		found[i].Origin.Line = t.Evaluated.Line(file, found[i].Origin.Line)
	}
	problems := object.Problems(err)
	for i, problem := range problems {
		var known *object.Error
		if errors.As(problem, &known) {
			problems[i] = t.Locate(known, file)
		}
	}
	return found, errors.Join(problems...)
}

var lineNumber = regexp.MustCompile(`\b(?:yaml: )?line (\d+)(: )?`)

// Locate returns the error with the line of the template instead of the evaluated file. It quotes
// the line of the template, because the evaluated one may contain a secret.
func (t Tree) Locate(problem *object.Error, file string) *object.Error {
	if t.Evaluated == nil || !t.Evaluated.Evaluated(file) {
		return problem
	}
	where, message := problem.Origin, problem.Err.Error()
	where.Line = t.Evaluated.Line(file, where.Line)
	match := lineNumber.FindStringSubmatchIndex(message)
	if match == nil {
		return &object.Error{ID: problem.ID, Origin: where, Err: problem.Err}
	}
	rendered, _ := strconv.Atoi(message[match[2]:match[3]])
	where.Line = t.Evaluated.Line(file, rendered)
	message = message[:match[0]] + message[match[1]:]
	if text := t.Evaluated.Text(file, where.Line); text != "" {
		message += fmt.Sprintf(" (in the text that is rendered from %q)", shorten(text))
	}
	return &object.Error{ID: problem.ID, Origin: where, Err: errors.New(message)}
}

func (t Tree) isIgnored(file string) bool { return t.Evaluated != nil && t.Evaluated.Ignored(file) }

// mayBeEmpty reports whether it is valid that files contain no objects. Templates may omit all
// objects on purpose. If some templates have failed, there already is an error.
func mayBeEmpty(src Tree, files []string) bool {
	return src.Incomplete || src.Evaluated != nil && slices.ContainsFunc(files, src.Evaluated.Evaluated)
}

// isLeftOut reports whether a path of the source itself is outside the evaluated folders.
func isLeftOut(src Tree, name string) bool {
	root, _ := treeOf(name)
	return src.Evaluated != nil && root == "." && !src.Evaluated.Covers(name)
}

// namesOfTemplates replaces the names of evaluated files in a message by those of their templates.
func namesOfTemplates(src Tree, text string) string {
	if src.Evaluated == nil {
		return text
	}
	for name, source := range src.Evaluated.Renamed() {
		if base := path.Base(name); strings.Contains(text, base) {
			text = regexp.MustCompile(`\b`+regexp.QuoteMeta(base)+`\b`).ReplaceAllLiteralString(text, path.Base(source))
		}
	}
	return text
}
