package spec

import (
	"maps"
	"reflect"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// MarkNondeterministic notes the objects and fields that differ in a second rendering of the same input.
func (out *Output) MarkNondeterministic(again *Output) {
	out.Nondeterministic = nondeterministicObjects(out.Manifests, again.Manifests)
	out.NondeterministicFields = nondeterministicFields(out.Manifests, again.Manifests)
}

// nondeterministicFields returns the JSON pointers at which the objects of two renderings of the same input
// differ. If the second rendering lacks an object, its name counts as the changing field.
func nondeterministicFields(first, second []object.Manifest) map[object.ID][]string {
	fields := map[object.ID][]string{}
	for id, instability := range nondeterministicObjects(first, second) {
		if instability == component.NondeterministicIdentity {
			fields[id] = []string{"/metadata/name"}
		}
	}
	maps.Copy(fields, ContentDifferences(&Output{Manifests: first}, &Output{Manifests: second}))
	return fields
}

// nondeterministicObjects compares two renderings of the same input, object by object.
func nondeterministicObjects(first, second []object.Manifest) map[object.ID]component.Instability {
	again := make(map[object.ID]object.Manifest, len(second))
	for _, manifest := range second {
		again[manifest.ID()] = manifest
	}

	found := map[object.ID]component.Instability{}
	for _, manifest := range first {
		other, ok := again[manifest.ID()]
		switch {
		case !ok:
			// For example, the name of a Job has a random suffix.
			found[manifest.ID()] = component.NondeterministicIdentity
		case !reflect.DeepEqual(manifest.Object.Object, other.Object.Object):
			found[manifest.ID()] = component.NondeterministicContent
		}
	}
	return found
}

// OtherTime returns a time in another year, month, day, hour, minute and second. Two passes of a
// rendering are only milliseconds apart. So a date or a timestamp in seconds would be the same in
// both, and would still change until the apply.
func OtherTime(now time.Time) time.Time {
	return now.AddDate(1, 1, 1).Add(time.Hour + time.Minute + time.Second)
}
