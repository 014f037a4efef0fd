package desired

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// unknownAnnotations returns an error for each annotation with our prefix and an unknown name, because a misspelt
// delete policy would protect nothing. One with the prefix of component-operator may have a meaning there, and only
// gets a note.
//
// The objects themselves stay valid. The takeover of a Helm release ignores errors in the installed manifests, which
// nobody can correct any more, and must still know their objects.
func unknownAnnotations(c component.Component, output *spec.Output, prefix string) (notes []string, problems []error) {
	// A hook has a manifest for each of its events.
	seen := map[string]bool{}
	for _, manifest := range slices.Concat(output.All(), output.Tests) {
		for _, key := range component.UnknownAnnotations(manifest.Object.GetAnnotations(), prefix) {
			id := placedID(c, manifest)
			note := fmt.Sprintf("%s: the annotation %s is unknown and has no effect", id, key)
			switch {
			case seen[note]:
			case strings.HasPrefix(key, object.OperatorPrefix+"/"):
				notes = append(notes, note)
			default:
				problems = append(problems, &fault.ObjectError{
					ID:     id,
					Origin: manifest.Origin,
					Title:  "Invalid annotation",
					Err:    fmt.Errorf("the annotation %s is unknown", key),
					Advice: "Correct its name, or remove it. The names are " + component.AnnotationNames() + ".",
				})
			}
			seen[note] = true
		}
	}
	return notes, problems
}
