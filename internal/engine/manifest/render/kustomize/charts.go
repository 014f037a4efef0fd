package kustomize

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// charts is what the entries of helmCharts have added to a build. Kustomize would run the command
// helm for them. Instead, they are rendered here, and kustomize sees the result as a file.
type charts struct {
	// Pass has no objects until kustomize has built them.
	helm.Pass
	// inheriting counts the charts that take their namespace from a kustomization further out. If it grows during the
	// visit of a folder, that folder leads to such a chart.
	inheriting int
	// namespaces contains this namespace for each folder that leads to such a chart.
	namespaces map[string]string
	// crds are the objects of crds/ folders.
	crds map[object.ID]bool
	// clock is the time of a second pass; zero in the first one.
	clock time.Time
}

// chartFolder returns the folder in which kustomize looks for a chart. It is not valid outside the
// source.
func chartFolder(folder string, k *types.Kustomization, entry types.HelmChart) (string, bool) {
	home := types.HelmDefaultHome
	if k.HelmGlobals != nil {
		home = cmp.Or(k.HelmGlobals.ChartHome, home)
	}
	if entry.Repo != "" && entry.Version != "" {
		// Kustomize keeps each version of a downloaded chart in its own folder.
		home = path.Join(home, entry.Name+"-"+entry.Version)
	}

	at := path.Join(folder, home, entry.Name)
	isInSource := !path.IsAbs(home) && fs.ValidPath(at)
	return at, entry.Name != "" && isInSource && !leavesBase(folder, path.Join(home, entry.Name))
}

// inflate renders the helmCharts of a kustomization file. Kustomize gets a copy of that file, which lists a resource
// with the objects of each chart instead.
func (s *survey) inflate(folder, file string) error {
	if s.src.Evaluated != nil {
		return errors.New("charts cannot be part of a kustomization with templates. Remove values from the component, " +
			"and use valuesFile or post_build")
	}

	var k types.Kustomization
	text, err := s.readFile(file)
	if err := errors.Join(err, k.Unmarshal(text)); err != nil {
		return err
	}
	k.FixKustomization()

	for i, entry := range k.HelmCharts {
		if entry.Namespace == "" {
			s.charts.inheriting++
		}
		manifests, err := s.renderChart(folder, &k, entry)
		name := fmt.Sprintf("component-chart-%d.yaml", i+1)
		if err == nil {
			s.remotes.files[path.Join(folder, name)], err = s.asResource(manifests)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", entry.Name, err)
		}
		k.Resources = append(k.Resources, name)
	}

	k.HelmCharts = nil
	s.remotes.files[file], err = json.Marshal(k)
	return err
}

// revisit handles a folder that a second overlay refers to. It refuses to use the folder's charts in another
// namespace than the first time, because they are rendered once.
func (s *survey) revisit(folder string) {
	before, inherits := s.charts.namespaces[folder]
	if !inherits {
		// The folder has no chart that depends on the overlay's namespace.
		return
	}
	// The current overlay leads to such a chart, too.
	s.charts.inheriting++
	if before != s.namespace {
		s.refuse(tree.KustomizationFile(s.src.FS, folder),
			fmt.Errorf("helmCharts: the charts are used in the namespaces %q and %q. Use one component for each namespace", before, s.namespace))
	}
}

// chartInput returns the input for the chart of an entry.
func (s *survey) chartInput(folder string, k *types.Kustomization, entry types.HelmChart) (in spec.Input, err error) {
	at, valid := chartFolder(folder, k, entry)
	switch {
	case !valid:
		return in, errors.New("name and chartHome must lead to a folder inside the source")
	case strings.Contains(entry.NameTemplate, "{{"):
		return in, errors.New("nameTemplate cannot contain a template. Use releaseName")
	case !tree.Exists(s.src.FS, path.Join(at, "Chart.yaml")):
		return in, fmt.Errorf("the source has no chart in %q. Add the chart, or name its repo and set dependency_update = true in the component", at)
	}

	// The post-build runs later, on the result of kustomize. Integers refers to the component's values, not the
	// entry's.
	in = s.in
	in.Files.Path = at
	in.Post = nil
	in.Helm.Integers = nil
	in.Helm.SkipCRDs = !entry.IncludeCRDs

	// The entry wins over the component. "release-name" is the default of `helm template`.
	in.Release.Name = cmp.Or(entry.ReleaseName, entry.NameTemplate, "release-name")
	in.Release.Namespace = cmp.Or(entry.Namespace, s.namespace, in.Release.Namespace)
	in.Release.KubeVersion = cmp.Or(entry.KubeVersion, in.Release.KubeVersion)
	if len(in.Release.APIVersions) == 0 {
		in.Release.APIVersions = helm.DefaultAPIVersions()
	}
	in.Release.APIVersions = slices.Concat(in.Release.APIVersions, entry.ApiVersions)
	in.Values, err = entryValues(s.src.FS, folder, at, entry)
	return in, err
}

// renderChart renders the chart of an entry. It returns its CRDs and objects, without the hooks that the entry skips.
func (s *survey) renderChart(folder string, k *types.Kustomization, entry types.HelmChart) ([]object.Manifest, error) {
	in, err := s.chartInput(folder, k, entry)
	if err != nil {
		return nil, err
	}

	// Two releases of one chart must not share their passwords, so their generated values are stored under a prefix.
	scope := path.Join("helmCharts", in.Release.Namespace, in.Release.Name, entry.Name) + "#"
	in.Generated = rescoped(s.in.Generated, scope, "")
	in.Unlike = rescoped(s.in.Unlike, scope, "")

	src := s.src
	src.Path = in.Files.Path
	pass, err := helm.RenderPass(s.remotes.ctx, s.cache, in, src, s.charts.clock)
	if err != nil {
		return nil, err
	}

	maps.Copy(s.charts.Generated, rescoped(pass.Generated, "", scope))
	s.charts.ChartName = pass.ChartName
	s.charts.Notes = append(s.charts.Notes, pass.Notes...)
	s.charts.Repeatable = s.charts.Repeatable && pass.Repeatable

	manifests := pass.CRDs
	for _, crd := range pass.CRDs {
		s.charts.crds[crd.ID()] = true
	}
	for _, t := range pass.Objects {
		isHook := t.Settings != nil
		isTest := isHook && t.Settings.On(hook.Test)
		skipped := (isHook && entry.SkipHooks) || (isTest && entry.SkipTests)
		if !skipped {
			manifests = append(manifests, t.Manifest)
		}
	}
	return manifests, nil
}

// rescoped returns the generated values whose identities begin with one prefix, under another prefix.
func rescoped(values component.Generated, from, to string) component.Generated {
	found := component.Generated{}
	for id, value := range values {
		if own, ok := strings.CutPrefix(id, from); ok {
			if value.SignedBy != "" {
				// This is the identity of another value, such as the CA of a certificate.
				value.SignedBy = to + strings.TrimPrefix(value.SignedBy, from)
			}
			found[to+own] = value
		}
	}
	return found
}

// asResource returns a file with objects, marked so that kustomize leaves their namespaces alone.
func (s *survey) asResource(manifests []object.Manifest) ([]byte, error) {
	text := []byte{}
	for _, manifest := range manifests {
		content := manifest.Object.Object
		if annotations, _, _ := unstructured.NestedFieldNoCopy(content, "metadata", "annotations"); annotations == nil {
			// A template may render "annotations:" without entries. No key can be set in that null.
			unstructured.RemoveNestedField(content, "metadata", "annotations")
		}
		err := unstructured.SetNestedField(content, "true", "metadata", "annotations", konfig.HelmGeneratedAnnotation)
		if err != nil {
			return nil, fmt.Errorf("%s: metadata.annotations is not a map", manifest.ID())
		}

		document, err := yaml.Marshal(content)
		if err != nil {
			return nil, err
		}
		text = append(append(text, "---\n"...), document...)
		// Note the template of the object, so that errors can name it after the build.
		s.written = append(s.written, writtenObject{id: manifest.ID(), origin: manifest.Origin})
	}
	return text, nil
}

// finish treats the objects of the build like those of a chart, so that hooks run at their time.
func (c *charts) finish(ctx context.Context, in spec.Input, built []object.Manifest, incomplete bool) (*spec.Output, error) {
	var others []object.Manifest
	for _, manifest := range built {
		if c.crds[manifest.ID()] {
			c.CRDs = append(c.CRDs, manifest)
		} else {
			others = append(others, manifest)
		}
	}

	// As in a chart, the post-build does not change the objects of crds/.
	others, problems := spec.PostBuild(ctx, in, others, incomplete)
	for _, manifest := range others {
		c.Objects = append(c.Objects, hook.Object{Manifest: manifest, Settings: hook.SettingsOf(manifest.Object.Object)})
	}
	out, err := c.Output(in)
	return out, errors.Join(append(problems, object.Problems(err)...)...)
}
