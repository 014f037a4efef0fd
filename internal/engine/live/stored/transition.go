package stored

import (
	"context"
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// transition is the change of the schema for the objects that are read in one version.
type transition struct {
	// from is the version that is read. The schemas are compiled when the first object is found.
	from          string
	before, after func() *schema
	// validates means that the objects are stored with the new schema. Other versions only matter to their clients.
	validates bool
	// mayLose and mayInvalidate say what the schemas alone suggest.
	mayLose, mayInvalidate bool
}

// transitions returns the changes of schemas for which only the stored objects can answer a question.
func transitions(live, manifest *unstructured.Unstructured, question Question) []transition {
	was := crd.SchemasOf(live)
	is := crd.SchemasOf(manifest)
	livePreserves, _, _ := unstructured.NestedBool(live.Object, "spec", "preserveUnknownFields")
	manifestPreserves, manifestSetsIt, _ := unstructured.NestedBool(manifest.Object, "spec", "preserveUnknownFields")
	keepsPreserving := livePreserves && !manifestSetsIt
	if manifestPreserves || keepsPreserving {
		return nil // The API server neither prunes nor defaults such objects.
	}
	read := crd.ReadVersion(live)
	storage := crd.StorageVersion(manifest)
	var all []transition
	add := func(from, to string) {
		if is[to] == nil {
			return
		}
		changes := crd.Compare(was[from], is[to])
		validates := to == storage || to == read
		if !livePreserves && isHarmless(was[from], is[to], changes, validates && question == AllEffects) {
			return
		}
		all = append(all, transition{
			from:          from,
			validates:     validates,
			before:        sync.OnceValue(func() *schema { return compile(was[from]) }),
			after:         sync.OnceValue(func() *schema { return compile(is[to]) }),
			mayLose:       livePreserves || len(changes.Removed) > 0,
			mayInvalidate: len(changes.Stricter) > 0,
		})
	}
	for _, version := range slices.Sorted(maps.Keys(is)) {
		staysInUse := crd.Serves(manifest, version) || version == storage
		if crd.Serves(live, version) && staysInUse {
			add(version, version)
		}
	}
	if read != "" && read != storage && !crd.HasConversionWebhook(manifest) {
		// Without a webhook, the next write stores the same content under another version.
		add(read, storage)
	}
	return all
}

// lost returns the fields of an object whose values disappear.
func (t transition) lost(obj map[string]any) []string {
	return t.after().lost(obj, t.before())
}

// invalid returns the violations of an object that it does not have yet.
func (t transition) invalid(ctx context.Context, obj map[string]any) []string {
	found := t.after().violations(ctx, obj)
	if len(found) == 0 {
		return nil
	}
	return without(found, t.before().violations(ctx, obj))
}

func without(all, others []string) []string {
	return slices.DeleteFunc(all, func(text string) bool { return slices.Contains(others, text) })
}

// Fits reports whether a CRD serves the version of an object, and knows all of its fields.
func Fits(crdObject, obj *unstructured.Unstructured) bool {
	version := obj.GroupVersionKind().Version
	if !crd.Serves(crdObject, version) {
		return false
	}
	compiled := compile(crd.SchemasOf(crdObject)[version])
	return len(compiled.lost(obj.Object, nil)) == 0
}

// Accepts reports whether an object [Fits] a CRD, and is valid under its schema.
func Accepts(ctx context.Context, crdObject, obj *unstructured.Unstructured) bool {
	version := obj.GroupVersionKind().Version
	compiled := compile(crd.SchemasOf(crdObject)[version])
	fits := crd.Serves(crdObject, version) && len(compiled.lost(obj.Object, nil)) == 0
	return fits && len(compiled.violations(ctx, obj.Object)) == 0
}
