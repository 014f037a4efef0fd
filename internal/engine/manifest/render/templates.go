package render

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// hasTemplates reports whether the files of a folder without a chart are templates. This is the
// case if the folder contains a settings file, or if the user sets values, even empty ones.
// Otherwise, the files are not evaluated, whatever they contain.
func hasTemplates(in spec.Input, folder fs.FS) bool {
	return in.Values != nil || tree.Exists(folder, template.ConfigFile)
}

// explainUnevaluated explains errors in files that look like templates, but were not evaluated.
func explainUnevaluated(src tree.Tree, err error) error {
	if err == nil {
		return nil
	}

	files := filesWithBraces(src)
	problems := object.Problems(err)
	for i, problem := range problems {
		// The message names the file of the problem.
		if !slices.ContainsFunc(files, func(name string) bool { return strings.Contains(problem.Error(), name) }) {
			continue
		}

		const explained = "%w. This file contains {{, but it is not a template, because the component has no values. To evaluate it, set " +
			"values = {}"
		if known := new(object.Error); errors.As(problem, &known) {
			// Keep the object and the file on the outside, where callers look for them.
			problems[i] = &object.Error{ID: known.ID, Origin: known.Origin, Err: fmt.Errorf(explained, known.Err)}
			continue
		}
		problems[i] = fmt.Errorf(explained, problem)
	}
	return errors.Join(problems...)
}

// filesWithBraces returns the manifests of the folder that contain double braces.
func filesWithBraces(src tree.Tree) []string {
	files, _ := src.ManifestFiles()
	return slices.DeleteFunc(files, func(name string) bool {
		text, err := fs.ReadFile(src.FS, name)
		return err != nil || !bytes.Contains(text, []byte("{{"))
	})
}

// renderTemplates evaluates templates and renders the result. It evaluates them twice, to find the
// objects that change each time, such as a Secret with a random password.
func (r *Renderer) renderTemplates(ctx context.Context, in spec.Input, src tree.Tree) (*spec.Output, error) {
	input := templateInput(in, src, time.Now())
	first, err := template.Evaluate(ctx, input)
	if first == nil {
		// There are no files to continue with. If only some templates fail, the other files may show more problems.
		return nil, err
	}
	out, renderErr := r.renderEvaluated(ctx, in, src, first, err)
	if err := errors.Join(err, renderErr); err != nil || in.ForComparison {
		// A caller that only compares the objects, as in the search for secrets, need not know which of them change.
		return out, err
	}

	// New random values of the second evaluation must differ from those of the first.
	input.Unlike = first.Generated
	again, err := evaluateAgain(ctx, input)
	if err != nil {
		return nil, err
	}
	if first.Equal(again) {
		return out, nil
	}

	// Some files differ. Only their objects show which fields are affected.
	other, err := r.renderEvaluated(ctx, in, src, again, nil)
	if err != nil {
		return nil, err
	}
	out.MarkNondeterministic(other)
	return out, nil
}

// evaluateAgain evaluates the templates at another time of the clock. They may fail at that time,
// for example because something has expired. That is not an error now.
func evaluateAgain(ctx context.Context, input template.Input) (*template.Result, error) {
	now := input.Now
	input.Now = spec.OtherTime(now)
	// The values that this evaluation generates are never stored, so it need not spend time on new RSA keys.
	input.ForComparison = true
	again, err := template.Evaluate(ctx, input)
	if err != nil {
		input.Now = now
		again, err = template.Evaluate(ctx, input)
	}
	return again, err
}

// templateInput returns the input of the templates.
func templateInput(in spec.Input, src tree.Tree, now time.Time) template.Input {
	input := template.Input{
		FS:                 src.FS,
		Path:               src.Root(),
		Origin:             src.Origin,
		RemoteBases:        kustomize.BasesFolder,
		KustomizationFiles: konfig.RecognizedKustomizationFileNames(),
		Values:             in.Values,
		Name:               in.Release.Name,
		Namespace:          in.Release.Namespace,
		Revision:           in.Release.Revision,
		Digest:             in.Component.Digest,
		Component:          in.Component.Name,
		Dependencies:       in.Component.Dependencies,
		ForComparison:      in.ForComparison,
		KubeVersion:        in.Release.KubeVersion,
		APIVersions:        in.Release.APIVersions,
		NoteAPIs:           in.NoteAPIs,
		SourceDigest:       in.Component.SourceDigest,
		SourceRevision:     in.Component.SourceRevision,
		Lookup:             in.Lookup,
		Now:                now,
		Generated:          in.Generated,
	}
	if input.KubeVersion == "" {
		// The cluster is not known, so templates get the same defaults as charts.
		input.KubeVersion = helm.DefaultKubeVersion
	}
	if len(input.APIVersions) == 0 {
		input.APIVersions = helm.DefaultAPIVersions()
	}
	return input
}

// renderEvaluated renders the evaluated files. If some templates have failed, it still reads the
// other files, unless a kustomization needs all of them. evalErr is their error, which the caller reports.
func (r *Renderer) renderEvaluated(
	ctx context.Context, in spec.Input, src tree.Tree, result *template.Result, evalErr error,
) (*spec.Output, error) {
	src.Source = src.FS
	src.FS = result.FS
	src.Evaluated = result
	src.Incomplete = evalErr != nil
	if src.Incomplete && namesKustomization(src) {
		return nil, nil
	}

	out, err := r.renderManifests(ctx, in, src)
	if out != nil {
		out.Notes = append(out.Notes, result.Notes...)
		out.Generated = result.Generated
	}
	return out, err
}

// namesKustomization reports whether the folder of the source has a kustomization file, possibly
// with the suffix of a template.
func namesKustomization(src tree.Tree) bool {
	entries, _ := fs.ReadDir(src.Source, src.Root())
	return slices.ContainsFunc(konfig.RecognizedKustomizationFileNames(), func(name string) bool {
		return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return strings.HasPrefix(entry.Name(), name) })
	})
}
