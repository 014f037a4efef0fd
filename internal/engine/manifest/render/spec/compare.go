package spec

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// All returns all objects of a rendering, including the hooks of the deletion.
func (out *Output) All() []object.Manifest {
	all := slices.Clone(out.Manifests)
	for _, hook := range out.Hooks {
		all = append(all, hook.Manifest)
	}
	return all
}

// IDs returns the IDs of [Output.All].
func (out *Output) IDs() map[object.ID]bool {
	ids := map[object.ID]bool{}
	for _, manifest := range out.All() {
		ids[manifest.ID()] = true
	}
	return ids
}

// Differences returns the JSON pointers at which the objects differ that two renderings have in
// common; see [jsonvalue.Differences].
func Differences(out, other *Output) map[object.ID][]string {
	found := map[object.ID][]string{}
	for _, pair := range counterparts(out, other) {
		pointers := jsonvalue.Differences(pair[0].Object.Object, pair[1].Object.Object)
		if len(pointers) > 0 {
			id := pair[0].ID()
			found[id] = jsonvalue.Union(found[id], pointers)
		}
	}
	return found
}

// ContentDifferences returns the [Differences] without the fields that identify an object; see [IsIdentity]. Callers
// treat the returned fields as secret or as not yet known, which the kind and name of an object cannot be.
func ContentDifferences(out, other *Output) map[object.ID][]string {
	found := Differences(out, other)
	for id, pointers := range found {
		found[id] = slices.DeleteFunc(pointers, IsIdentity)
		if len(found[id]) == 0 {
			delete(found, id)
		}
	}
	return found
}

// IsIdentity reports whether an object would be invalid without the field at a JSON pointer. So the search for secrets
// never reports such a field as one to mask.
func IsIdentity(pointer string) bool {
	identity := []string{"", "/metadata", "/apiVersion", "/kind", "/metadata/name", "/metadata/namespace"}
	return slices.Contains(identity, pointer)
}

// counterparts returns each object of a rendering with the same object of another rendering, if that
// has it. Hooks with the same ID are told apart by their event.
func counterparts(out, other *Output) [][2]object.Manifest {
	type name struct {
		event string
		id    object.ID
	}
	index := func(out *Output) map[name]object.Manifest {
		all := map[name]object.Manifest{}
		for _, manifest := range out.Manifests {
			all[name{id: manifest.ID()}] = manifest
		}
		for _, hook := range out.Hooks {
			all[name{hook.Event, hook.ID()}] = hook.Manifest
		}
		return all
	}

	var pairs [][2]object.Manifest
	others := index(other)
	byID := map[object.ID]object.Manifest{}
	for _, manifest := range other.All() {
		byID[manifest.ID()] = manifest
	}

	for key, manifest := range index(out) {
		again, found := others[key]
		if !found {
			// The object is a hook for another event there, or a hook in only one of the renderings.
			again, found = byID[key.id]
		}
		if found {
			pairs = append(pairs, [2]object.Manifest{manifest, again})
		}
	}
	return pairs
}
