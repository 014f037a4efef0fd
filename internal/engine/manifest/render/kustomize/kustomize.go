// Package kustomize builds a kustomization in memory. It first surveys all files, to report their problems
// together. The survey also replaces remote files, bases in git and charts by local files, so that kustomize
// needs neither the network nor other programs.
package kustomize

import (
	"context"
	"errors"
	"fmt"
	"path"
	"time"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// Render runs kustomize on the files of the source, in memory and without plugins.
// Remote files are either rejected or downloaded before.
func Render(ctx context.Context, cache *helm.Cache, in spec.Input, src tree.Tree) (*spec.Output, error) {
	surveyed, out, err := kustomizationPass(ctx, cache, in, src, time.Time{})
	if err != nil {
		return out, err
	}
	// The plan warns about Secrets that a generator has filled with files that are still encrypted with SOPS.
	out.Encrypted = surveyed.encryptedFiles

	// Only charts can make two builds differ. A caller that only compares the objects need not know which of them do.
	if in.ForComparison || surveyed.charts.Repeatable {
		return out, nil
	}

	// A chart of helmCharts has generated a new value, such as a password. A second pass with other values and at
	// another time shows which fields depend on it.
	in.Unlike = surveyed.charts.Generated
	_, again, err := kustomizationPass(ctx, cache, in, src, spec.OtherTime(time.Now()))
	if err != nil {
		return nil, err
	}
	out.MarkNondeterministic(again)
	return out, nil
}

// kustomizationPass builds a kustomization once. clock is the time for its charts; zero for now.
func kustomizationPass(
	ctx context.Context, cache *helm.Cache, in spec.Input, src tree.Tree, clock time.Time,
) (*survey, *spec.Output, error) {
	surveyed := newSurvey(ctx, cache, in, src, clock)
	manifests, err := buildObjects(ctx, surveyed)
	if err != nil && len(manifests) == 0 {
		return surveyed, nil, err
	}

	// If only some objects have problems, the others may show more.
	incomplete := err != nil
	if surveyed.charts.ChartName != "" {
		// The kustomization has helmCharts, whose hooks and CRDs need their places.
		out, invalid := surveyed.charts.finish(ctx, in, manifests, incomplete)
		return surveyed, out, errors.Join(err, invalid)
	}
	manifests, problems := spec.Finish(ctx, in, manifests, incomplete)
	out := &spec.Output{Manifests: manifests, Unused: surveyed.notes}
	return surveyed, out, errors.Join(append([]error{err}, problems...)...)
}

// buildObjects returns the objects of a kustomization as kustomize prints them, without those that
// have problems, and all problems.
func buildObjects(ctx context.Context, surveyed *survey) ([]object.Manifest, error) {
	src := surveyed.src
	problems := surveyed.problems
	if len(problems) > 0 {
		// The survey has found problems, of which kustomize would report one at most.
		return nil, errors.Join(problems...)
	}

	result, err := runKustomize(ctx, src, surveyed.remotes.files)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, kustomizeError(surveyed, err)
	}

	manifests, problems := resourcesOf(surveyed, result)
	problems = append(problems, alteredValues(src.FS, surveyed.remotes.files, manifests)...)
	return manifests, errors.Join(problems...)
}

// runKustomize builds the kustomization. fetched are files that replace or add to those of the source.
// The build cannot be interrupted: if ctx ends, it continues, but its result is ignored.
func runKustomize(ctx context.Context, src tree.Tree, fetched map[string][]byte) (resmap.ResMap, error) {
	options := krusty.MakeDefaultOptions()
	options.PluginConfig = types.DisabledPluginConfig()
	// A kustomization may name files outside its folder, because the file system has nothing but the source.
	options.LoadRestrictions = types.LoadRestrictionsNone

	type outcome struct {
		result resmap.ResMap
		err    error
	}
	done := make(chan outcome, 1)
	go func() {
		defer object.LockKustomize()()
		result, err := build(options, sourceFiles{source: src.FS, fetched: fetched}, path.Join(sourceRoot, src.Root()))
		done <- outcome{result, err}
	}()
	select {
	case out := <-done:
		return out.result, out.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// build calls kustomize and turns its panics, which some invalid files cause, into errors.
func build(options *krusty.Options, files filesys.FileSystem, folder string) (result resmap.ResMap, err error) {
	defer func() {
		if reason := recover(); reason != nil {
			result = nil
			err = fmt.Errorf("kustomize crashed on these files: %v", reason)
		}
	}()
	return krusty.MakeKustomizer(options).Run(files, folder)
}

// resourcesOf returns the objects of a build, in its order. It encodes each object as JSON, like
// kustomize does, so that dates, booleans and whole numbers are those of `kustomize build`.
func resourcesOf(surveyed *survey, result resmap.ResMap) ([]object.Manifest, []error) {
	var manifests []object.Manifest
	var problems []error
	for _, resource := range result.Resources() {
		id := object.ID{
			Group:     resource.GetGvk().Group,
			Kind:      resource.GetKind(),
			Namespace: resource.GetNamespace(),
			Name:      resource.GetName(),
		}
		where := surveyed.originOf(id)
		if err := surveyed.bases.restoreOrigins(surveyed.src.Root(), resource); err != nil {
			problems = append(problems, &object.Error{ID: id, Origin: where, Err: err})
		}

		found, err := manifestsOf(where, resource)
		if err != nil {
			if _, ok := errors.AsType[*object.Error](err); !ok {
				// The errors of the encoder and the parser do not name the object.
				err = &object.Error{ID: id, Origin: where, Err: errors.New(spec.ParserMessage(err))}
			}
			problems = append(problems, object.Problems(err)...)
			continue
		}
		manifests = append(manifests, found...)
	}
	return manifests, problems
}

// manifestsOf converts a resource of kustomize into a manifest, or into several if it is a List.
func manifestsOf(where object.Origin, resource interface{ MarshalJSON() ([]byte, error) }) ([]object.Manifest, error) {
	text, err := resource.MarshalJSON()
	if err != nil {
		return nil, err
	}
	value, err := object.DecodeValue(text)
	if err != nil {
		return nil, err
	}
	content, ok := value.(map[string]any)
	if !ok {
		return nil, errors.New("it is not a Kubernetes object (not a map)")
	}
	return object.FromMap(where, content)
}
