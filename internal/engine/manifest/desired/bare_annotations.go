package desired

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// bareAnnotationNotes returns a note for each annotation of this provider that the user has written without its
// prefix, such as "delete-policy: orphan". The note names all objects with that mistake.
func bareAnnotationNotes(rendered *Rendered, prefix string) []string {
	wants := slices.Concat(rendered.Wants, rendered.Awaited, rendered.Unwanted)
	for _, hook := range rendered.Hooks {
		wants = append(wants, hook.Want)
	}

	keysByAnnotation := map[string][]string{}
	for _, want := range wants {
		for _, name := range component.BareAnnotations(want.Object.GetAnnotations(), prefix) {
			keysByAnnotation[name] = append(keysByAnnotation[name], want.Key)
		}
	}

	var notes []string
	for _, name := range slices.Sorted(maps.Keys(keysByAnnotation)) {
		keys := slices.Compact(slices.Sorted(slices.Values(keysByAnnotation[name])))
		notes = append(notes, fmt.Sprintf("%s: the annotation %s has no effect without its prefix. Write %s/%s",
			phrase.Listed(keys), name, prefix, name))
	}
	return notes
}
