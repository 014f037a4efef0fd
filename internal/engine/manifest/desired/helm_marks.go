package desired

import (
	"context"
	"maps"
	"path"
	"slices"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// helmMarks shows a chart the component's objects with the label and the two annotations that Helm would have given
// them. Charts compare these marks with their release, to tell their own objects from those of others.
type helmMarks struct {
	releaseName, releaseNamespace string
	// owns reports whether a live object belongs to the component.
	owns func(*unstructured.Unstructured) bool
	// expects reports whether templates find an object of the component that the apply has yet to create.
	expects func(object.ID) bool
	// shown means that templates have seen marks which the cluster lacks.
	shown atomic.Bool
}

// wrapLookup returns a lookup that adds the marks to the answers of ask, if a query wants them.
func (m *helmMarks) wrapLookup(ask lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		answer, err := withoutHelmMarks(ask)(q)
		if !q.HelmMarks || answer == nil {
			return answer, err
		}
		if q.Name != "" {
			return m.addTo(answer, m.expects(forecast.IDOf(q))), err
		}

		items := slices.Clone(jsonvalue.Items(answer["items"]))
		for i, item := range items {
			if content, ok := item.(map[string]any); ok {
				items[i] = m.addTo(content, false)
			}
		}
		list := maps.Clone(answer)
		list["items"] = items
		return list, err
	}
}

// withoutHelmMarks returns a lookup whose queries do not ask for the marks.
func withoutHelmMarks(ask lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		q.HelmMarks = false
		return ask(q)
	}
}

// addTo returns an object as Helm would have left it. It does not change content.
func (m *helmMarks) addTo(content map[string]any, isExpected bool) map[string]any {
	obj := &unstructured.Unstructured{Object: content}
	isHook := hook.SettingsOf(content) != nil
	namesRelease := obj.GetAnnotations()[object.ReleaseNameAnnotation] != ""
	if isHook || namesRelease || (!isExpected && !m.owns(obj)) {
		return content
	}

	m.shown.Store(true)
	return jsonvalue.Merge(content, map[string]any{"metadata": map[string]any{
		"labels": map[string]any{"app.kubernetes.io/managed-by": "Helm"},
		"annotations": map[string]any{
			object.ReleaseNameAnnotation:      m.releaseName,
			object.ReleaseNamespaceAnnotation: m.releaseNamespace,
		},
	}})
}

// render is [sandbox.Render], but removes the annotations of Helm that templates have copied from the marks. In the
// cluster, they would let Helm adopt the object. Those that the chart or a patch writes in any case stay.
func (m *helmMarks) render(ctx context.Context, in sandbox.Input) (*spec.Output, error) {
	out, err := sandbox.Render(ctx, in)
	hasAnnotations := func(manifest object.Manifest) bool { return len(helmAnnotationsIn(manifest)) > 0 }
	if out == nil || !m.shown.Load() || !slices.ContainsFunc(withTests(out), hasAnnotations) {
		return out, err
	}

	// A chart that needs the marks may fail without them, or omit objects. Their annotations then count as copies.
	unmarked := in
	unmarked.Lookup = withoutHelmMarks(in.Lookup)
	unmarked.Generated = out.Generated
	unmarked.ForComparison = true
	unmarked.Next = nil
	original, _ := sandbox.Render(ctx, unmarked)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}

	originals := map[object.ID]map[string]any{}
	if original != nil {
		for _, manifest := range withTests(original) {
			originals[manifest.ID()] = manifest.Object.Object
		}
	}
	for _, manifest := range withTests(out) {
		removeCopiedAnnotations(manifest, originals[manifest.ID()])
	}
	return out, err
}

// withTests returns all manifests of a rendering that can reach the cluster.
func withTests(out *spec.Output) []object.Manifest { return slices.Concat(out.All(), out.Tests) }

// removeCopiedAnnotations removes the annotations of Helm that a manifest has, and its original lacks.
func removeCopiedAnnotations(manifest object.Manifest, original map[string]any) {
	var copies []string
	for _, pointer := range helmAnnotationsIn(manifest) {
		if _, isOriginal := jsonvalue.ValueAt(original, pointer); !isOriginal {
			copies = append(copies, pointer)
		}
	}
	if len(copies) == 0 {
		return
	}

	// An empty map that only the copies have brought would be a change of the manifest.
	content := jsonvalue.Without(manifest.Object.Object, copies)
	var emptied []string
	for _, pointer := range copies {
		parent := path.Dir(pointer)
		left, _ := jsonvalue.ValueAt(content, parent)
		if annotations, _ := left.(map[string]any); len(annotations) > 0 {
			continue
		}
		if was, existed := jsonvalue.ValueAt(original, parent); existed {
			jsonvalue.SetValueAt(content, parent, was)
		} else {
			emptied = append(emptied, parent)
		}
	}
	manifest.Object.Object, _ = jsonvalue.Without(content, emptied).(map[string]any)
}

// helmAnnotationsIn returns the JSON pointers to Helm's annotations, also in the templates of pods.
func helmAnnotationsIn(manifest object.Manifest) []string {
	var pointers []string
	for at := range jsonvalue.Texts(manifest.Object.Object) {
		if key := at[len(at)-1]; key == object.ReleaseNameAnnotation || key == object.ReleaseNamespaceAnnotation {
			pointers = append(pointers, at.Pointer())
		}
	}
	return pointers
}
