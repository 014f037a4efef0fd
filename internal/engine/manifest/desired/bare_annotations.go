package desired

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// bareAnnotationNotes returns a note for each annotation of this provider that objects have without its
// prefix.
func bareAnnotationNotes(rendered *Rendered, prefix string) []string {
	wants := slices.Concat(rendered.Wants, rendered.Awaited, rendered.Unwanted)
	for _, hook := range rendered.Hooks {
		wants = append(wants, hook.Want)
	}
	objects := map[string][]string{}
	for _, want := range wants {
		for _, name := range component.BareAnnotations(want.Object.GetAnnotations(), prefix) {
			objects[name] = append(objects[name], want.Key)
		}
	}
	var notes []string
	for _, name := range slices.Sorted(maps.Keys(objects)) {
		keys := slices.Compact(slices.Sorted(slices.Values(objects[name])))
		notes = append(notes, fmt.Sprintf("%s: the annotation %s has no effect without its prefix. Write %s/%s",
			phrase.Listed(keys), name, prefix, name))
	}
	return notes
}
