package judge

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkValuesAreNamed checks the objects that the provider has written in place. [trial.checkDeletionsAreNamed] is about
// the others.
func (h *hearing) checkValuesAreNamed() {
	writes := h.history.Writes()
	for _, id := range writes.objects() {
		isBookkeeping := id.isOf(secretKind) && (recordName.MatchString(id.Name) || helmRecordName.MatchString(id.Name))
		if isBookkeeping || !writes.on(id).have(Updates) || writes.editedByOthers(id) {
			continue
		}
		object := h.read(id)
		if !object.survives() {
			continue
		}

		for _, path := range lostValues("", valuesOf(object.Before), valuesOf(object.After)) {
			if !h.names(id, object, path) && !h.followsTemplate(id, path) {
				h.report("%s %s has changed, but the saved plan does not name the object", id, path)
			}
		}
	}
}

func (h *hearing) names(id ID, object States, path string) bool {
	return h.Names != nil && h.Names(id, object, path)
}

// followsTemplate reports whether a PVC grows with the claim template of a StatefulSet that the plan names.
func (h *hearing) followsTemplate(id ID, path string) bool {
	if !id.isOf(claimKind) || path != ".spec.resources.requests.storage" {
		return false
	}
	return slices.ContainsFunc(h.list(statefulSetKind, id.Namespace), func(states States) bool {
		// The apply can be killed while it recreates the StatefulSet.
		set := cmp.Or(states.After, states.Before)
		_, isItsClaim := ordinalOfClaim(set, id.Name)
		return isItsClaim && h.names(statefulSetKind.withNameOf(set), states, ".spec.volumeClaimTemplates")
	})
}

// valuesOf returns the content, the labels and the annotations of an object, without the marks of tools.
func valuesOf(object *unstructured.Unstructured) map[string]any {
	withoutMarks := func(all map[string]string) map[string]any {
		values := map[string]any{}
		for key, value := range all {
			if !markOfTool.MatchString(key) {
				values[key] = value
			}
		}
		return values
	}

	values := contentOf(object)
	values["metadata"] = map[string]any{
		"labels":      withoutMarks(object.GetLabels()),
		"annotations": withoutMarks(object.GetAnnotations()),
	}
	return values
}

// lostValues returns the paths of the values that are changed or removed. Added keys and items lose nothing.
func lostValues(path string, before, after any) (paths []string) {
	was, wasMap := before.(map[string]any)
	is, _ := after.(map[string]any)
	if !wasMap {
		if holds(after, before) {
			return nil
		}
		return []string{path}
	}

	for _, key := range slices.Sorted(maps.Keys(was)) {
		paths = append(paths, lostValues(path+"."+key, was[key], is[key])...)
	}
	return paths
}
