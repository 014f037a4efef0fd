package stored

import (
	"context"
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// transition is the change from a schema of the live CRD to one of its new manifest, as it affects the stored objects.
type transition struct {
	// from is the version of the live CRD in which the objects are read.
	from string
	// before and after compile the two schemas when the first object is found.
	before, after func() *schema
	// validates means that the objects must be valid under the new schema, because it is that of the version in
	// which they are stored or read. Other versions only matter to their clients.
	validates bool
	// mayLose and mayInvalidate say what the schemas alone suggest, for the case that objects cannot be read.
	mayLose, mayInvalidate bool
}

// transitions returns the changes of schemas from a live CRD to its manifest that may affect stored objects. It leaves
// out those for which the schemas alone answer the question.
func transitions(live, manifest *unstructured.Unstructured, question Question) []transition {
	was := crd.SchemasOf(live)
	is := crd.SchemasOf(manifest)

	// A CRD from the time of v1beta1 can have spec.preserveUnknownFields, and keeps it unless the manifest sets it.
	livePreserves, _, _ := unstructured.NestedBool(live.Object, "spec", "preserveUnknownFields")
	manifestPreserves, manifestSetsIt, _ := unstructured.NestedBool(manifest.Object, "spec", "preserveUnknownFields")
	keepsPreserving := livePreserves && !manifestSetsIt
	if manifestPreserves || keepsPreserving {
		return nil // The API server neither prunes nor defaults such objects.
	}

	// read is the live CRD's storage version, or another one if that is not served.
	read := crd.ReadVersion(live)
	storage := crd.StorageVersion(manifest)

	var all []transition
	add := func(from, to string) {
		if is[to] == nil {
			// The manifest has no schema for that version.
			return
		}

		changes := crd.Compare(was[from], is[to])
		validates := to == storage || to == read
		// If the manifest turns preserveUnknownFields off, even an unchanged schema begins to prune.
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

	// Each version is compared with itself, if objects can be read in it now, and pass through it afterwards.
	for _, version := range slices.Sorted(maps.Keys(is)) {
		staysInUse := crd.Serves(manifest, version) || version == storage
		if crd.Serves(live, version) && staysInUse {
			add(version, version)
		}
	}

	// The storage version changes. Without a conversion webhook, the next write stores the same content under
	// the new version's schema. With one, the result cannot be predicted. read is empty if no version is served.
	if read != "" && read != storage && !crd.HasConversionWebhook(manifest) {
		add(read, storage)
	}
	return all
}

// lostFields returns the paths of the fields of an object whose values the new schema prunes.
func (t transition) lostFields(obj map[string]any) []string {
	return t.after().prunedFields(obj, t.before())
}

// newViolations returns what is invalid about an object under the new schema, but not under the former one.
func (t transition) newViolations(ctx context.Context, obj map[string]any) []string {
	found := t.after().violations(ctx, obj)
	if len(found) == 0 {
		// The usual case needs no second validation.
		return nil
	}
	return without(found, t.before().violations(ctx, obj))
}

// without returns the texts of all that others lacks. It overwrites all.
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
	return len(compiled.prunedFields(obj.Object, nil)) == 0
}

// Accepts reports whether an object [Fits] a CRD, and is valid under its schema.
func Accepts(ctx context.Context, crdObject, obj *unstructured.Unstructured) bool {
	version := obj.GroupVersionKind().Version
	compiled := compile(crd.SchemasOf(crdObject)[version])
	fits := crd.Serves(crdObject, version) && len(compiled.prunedFields(obj.Object, nil)) == 0
	return fits && len(compiled.violations(ctx, obj.Object)) == 0
}
