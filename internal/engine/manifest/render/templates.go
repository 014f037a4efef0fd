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
func (in Input) hasTemplates(folder fs.FS) bool {
	return in.Values != nil || exists(folder, template.ConfigFile)
}

// unevaluated removes objects whose names are still templates, and returns an error for each.
func (out *Output) unevaluated() error {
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
func (in Input) notTemplates(err error) error {
	if err == nil {
		return nil
	}
	files := in.filesWithBraces()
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
func (in Input) filesWithBraces() []string {
	files, _ := in.manifestFiles()
	return slices.DeleteFunc(files, func(name string) bool {
		text, err := fs.ReadFile(in.Files.FS, name)
		return err != nil || !bytes.Contains(text, []byte("{{"))
	})
}

// renderTemplates evaluates templates and renders the result. It evaluates them twice, to find the
// values that change each time.
func renderTemplates(ctx context.Context, in Input) (*Output, error) {
	input := in.templateInput(time.Now())
	first, err := template.Evaluate(ctx, input)
	if first == nil {
		return nil, err
	}
	out, invalid := in.renderEvaluated(ctx, first, err)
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
	other, err := in.renderEvaluated(ctx, again, nil)
	if err != nil {
		return nil, err
	}
	out.Unstable, out.UnstableFields = unstable(out.Manifests, other.Manifests), unstableFields(out.Manifests, other.Manifests)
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
func (in Input) templateInput(now time.Time) template.Input {
	input := template.Input{
		FS: in.Files.FS, Path: in.root(), Origin: in.origin, Foreign: basesFolder,
		KustomizationFiles: konfig.RecognizedKustomizationFileNames(),
		Values:             in.Values, Name: in.Release.Name, Namespace: in.Release.Namespace, Revision: in.Release.Revision, Digest: in.Component.Digest,
		Component: in.Component.Name, Dependencies: in.Component.Dependencies, ForComparison: in.ForComparison,
		KubeVersion: in.Release.KubeVersion, APIVersions: in.Release.APIVersions, SourceDigest: in.Component.SourceDigest, SourceRevision: in.Component.SourceRevision,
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
func (in Input) renderEvaluated(ctx context.Context, result *template.Result, failed error) (*Output, error) {
	in.source, in.Files.FS, in.evaluated, in.incomplete = in.Files.FS, result.FS, result, failed != nil
	if in.incomplete && in.namesKustomization() {
		return nil, nil
	}
	out, err := renderManifests(ctx, in)
	if out != nil {
		out.Notes, out.Generated = append(out.Notes, result.Notes...), result.Generated
	}
	return out, err
}

// namesKustomization reports whether the folder of the source has a kustomization file, possibly
// with the suffix of a template.
func (in Input) namesKustomization() bool {
	entries, _ := fs.ReadDir(in.source, in.root())
	return slices.ContainsFunc(konfig.RecognizedKustomizationFileNames(), func(name string) bool {
		return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return strings.HasPrefix(entry.Name(), name) })
	})
}

// decode parses the manifests of a file. For an evaluated file, their lines are those of the
// template.
func (in Input) decode(file string, text []byte) ([]object.Manifest, error) {
	found, err := object.Decode(in.origin(file), quoteWords(object.UTF8(text)))
	if in.evaluated == nil || !in.evaluated.Evaluated(file) {
		return found, err
	}
	for i := range found {
		found[i].Origin.Line = in.evaluated.Line(file, found[i].Origin.Line)
	}
	problems := object.Problems(err)
	for i, problem := range problems {
		var known *object.Error
		if errors.As(problem, &known) {
			problems[i] = in.located(known, file)
		}
	}
	return found, errors.Join(problems...)
}

var lineNumber = regexp.MustCompile(`\b(?:yaml: )?line (\d+)(: )?`)

// located returns the error with the line of the template instead of the evaluated file. It quotes
// the line of the template, because the evaluated one may contain a secret.
func (in Input) located(problem *object.Error, file string) *object.Error {
	if in.evaluated == nil || !in.evaluated.Evaluated(file) {
		return problem
	}
	where, message := problem.Origin, problem.Err.Error()
	where.Line = in.evaluated.Line(file, where.Line)
	match := lineNumber.FindStringSubmatchIndex(message)
	if match == nil {
		return &object.Error{ID: problem.ID, Origin: where, Err: problem.Err}
	}
	rendered, _ := strconv.Atoi(message[match[2]:match[3]])
	where.Line = in.evaluated.Line(file, rendered)
	message = message[:match[0]] + message[match[1]:]
	if text := in.evaluated.Text(file, where.Line); text != "" {
		message += fmt.Sprintf(" (in the text that is rendered from %q)", shorten(text))
	}
	return &object.Error{ID: problem.ID, Origin: where, Err: errors.New(message)}
}

func (in Input) isIgnored(file string) bool { return in.evaluated != nil && in.evaluated.Ignored(file) }

// mayBeEmpty reports whether it is valid that files contain no objects. Templates may omit all
// objects on purpose. If some templates have failed, there already is an error.
func (in Input) mayBeEmpty(files []string) bool {
	return in.incomplete || in.evaluated != nil && slices.ContainsFunc(files, in.evaluated.Evaluated)
}

// isLeftOut reports whether a path of the source itself is outside the evaluated folders.
func (in Input) isLeftOut(name string) bool {
	root, _ := treeOf(name)
	return in.evaluated != nil && root == "." && !in.evaluated.Covers(name)
}

// namesOfTemplates replaces the names of evaluated files in a message by those of their templates.
func (in Input) namesOfTemplates(text string) string {
	if in.evaluated == nil {
		return text
	}
	for name, source := range in.evaluated.Renamed() {
		if base := path.Base(name); strings.Contains(text, base) {
			text = regexp.MustCompile(`\b`+regexp.QuoteMeta(base)+`\b`).ReplaceAllLiteralString(text, path.Base(source))
		}
	}
	return text
}
