package postbuild

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/kyaml/resid"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// A change applies one patch to one object. It returns the new content, or nil to remove the
// object, and does not modify the old content.
type change func(content map[string]any) (map[string]any, error)

// step is a parsed [Patch], or one of its documents.
type step struct {
	// field names the patch in messages, as in "patches[0]".
	field string
	// selector is nil for a patch without a target. Such a patch names its object, which is id.
	selector *selector
	id       resid.ResId
	change   change
	// isStrategicMerge is true for a strategic merge patch.
	isStrategicMerge bool
}

func (s step) matches(manifest object.Manifest) bool {
	if s.selector != nil {
		return s.selector.matches(manifest)
	}
	return sameID(s.id, kustomizeID(manifest))
}

// applyPatches applies all patches in their order, and returns their problems. It skips invalid patches, to find
// the problems of all others. The last result is only the error of the context.
func applyPatches(ctx context.Context, items []*item, patches []Patch) ([]error, error) {
	if len(patches) == 0 {
		return nil, nil
	}

	// Strategic merge patches use the OpenAPI schema that kustomize keeps in a global variable.
	unlock := object.LockKustomize()
	defer unlock()

	var problems []error
	for i, patch := range patches {
		field := fmt.Sprintf("patches[%d]", i)
		steps, err := readPatch(field, patch)
		if err != nil {
			problems = append(problems, &SpecError{Field: field, Err: err})
			continue
		}

		for _, step := range steps {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			problems = append(problems, step.apply(items)...)
		}
	}
	return problems, nil
}

// readPatch distinguishes the two kinds of patches by their form: operations are a list, objects
// are maps.
func readPatch(field string, patch Patch) ([]step, error) {
	text := strings.TrimSpace(patch.Patch)
	if text == "" {
		return nil, errors.New("the patch is empty")
	}

	var target *selector
	if patch.Target != nil {
		var err error
		target, err = newSelector(*patch.Target)
		if err != nil {
			return nil, err
		}
	}

	documents := documentsOf(text)
	first, err := decodeDocument(documents[0])
	if err != nil {
		return nil, err
	}
	if operations, ok := first.([]any); ok {
		return jsonSteps(field, target, operations, len(documents))
	}
	return mergeSteps(field, target, documents)
}

// apply changes the selected objects, and returns the problems. It is a problem if no object matches.
func (s step) apply(items []*item) []error {
	var problems []error
	found := false
	for _, item := range items {
		if item.deleted || !s.matches(item.Manifest) {
			continue
		}
		found = true
		if item.failed {
			continue // Its problem is already reported. It counts as found, so that the patch gets no second error.
		}
		if err := s.applyTo(item); err != nil {
			item.failed = true
			problems = append(problems, objectError(item.Manifest, fmt.Errorf("%s: %w", s.field, err)))
		}
	}

	if !found && !hasUnresolvedIdentity(items) {
		problems = append(problems, &SpecError{Field: s.field, Err: &object.UnmatchedError{Err: s.noMatchError(items)}})
	}
	return problems
}

// hasUnresolvedIdentity reports whether an object has failed while its name, namespace, kind or group still has a
// variable. A patch that matches nothing may be meant for that object, so it gets no error of its own.
func hasUnresolvedIdentity(items []*item) bool {
	for _, item := range items {
		id := item.ID()
		if item.failed && strings.Contains(id.Name+id.Namespace+id.Kind+id.Group, "$") {
			return true
		}
	}
	return false
}

// applyTo patches one object. After an error, the item is unchanged.
func (s step) applyTo(item *item) error {
	content, err := s.change(item.Object.Object)
	if err != nil {
		return err
	}
	if content == nil {
		// The patch has "$patch: delete".
		item.deleted = true
		return nil
	}

	after := &unstructured.Unstructured{Object: content}
	if id := object.IDOf(after); id != item.ID() {
		return fmt.Errorf("the patch would turn the object into %s. A patch cannot change the kind, name or namespace of an object, because other objects may refer to it", id)
	}

	// Check that the result is still a valid object.
	found, err := object.FromMap(item.Origin, content)
	if err != nil {
		if known, ok := errors.AsType[*object.Error](err); ok {
			err = known.Err // The caller adds the object's ID and origin.
		}
		return err
	}
	item.Notes = slices.Concat(item.Notes, s.notes(item.Object.Object, content))
	item.Object = found[0].Object
	return nil
}

// notes tells the user of list items that a strategic merge patch has dropped because their key is repeated.
// A JSON patch keeps such items.
func (s step) notes(before, after map[string]any) (notes []string) {
	if !s.isStrategicMerge {
		return nil
	}
	for _, item := range droppedByMerge(before, after) {
		notes = append(notes, fmt.Sprintf("%s of post_build drops %s, because another item of that list has the same key. "+
			"To keep both, use a JSON patch instead of a strategic merge patch.", s.field, item))
	}
	return notes
}

// noMatchError returns the error for a patch that matches no object.
func (s step) noMatchError(items []*item) error {
	if s.selector != nil {
		return fmt.Errorf("no object matches %s%s", s.selector, similarObjectsRemark(items, s.selector.target.Kind, s.selector.target.Name))
	}

	id := object.ID{Group: s.id.Group, Kind: s.id.Kind, Name: s.id.Name}
	// That constant is what kustomize uses as the namespace of a cluster-scoped object.
	if s.id.Namespace != resid.TotallyNotANamespace {
		id.Namespace = s.id.Namespace
	}
	return fmt.Errorf("the object %s of version %q does not exist%s. Without a target block, a patch must name the version and "+
		"namespace that the object is rendered with. To match by kind and name only, add a target block",
		id, s.id.Version, similarObjectsRemark(items, s.id.Kind, s.id.Name))
}
