package desired

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// unknownAnnotations returns an error for each annotation of ours with a misspelt name or prefix, because such a
// delete policy would protect nothing. One with the prefix of component-operator may have a meaning there, and only
// gets a note.
//
// The objects themselves stay valid. The takeover of a Helm release ignores errors in the installed manifests, which
// nobody can correct any more, and must still know their objects.
func unknownAnnotations(c component.Component, output *spec.Output, prefix string) (notes []string, problems []error) {
	// A hook has a manifest for each of its events.
	seen := map[string]bool{}
	for _, manifest := range slices.Concat(output.All(), output.Tests) {
		annotations := manifest.Object.GetAnnotations()
		for _, key := range append(component.UnknownAnnotations(annotations, prefix), withMisspeltPrefix(annotations, prefix)...) {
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
					Advice: "Correct it, or remove it. The prefix is " + prefix + ", and the names are " +
						strings.Join(component.AnnotationNames(), ", ") + ".",
				})
			}
			seen[note] = true
		}
	}
	return notes, problems
}

// prefixTypos is how many letters a misspelt prefix may differ in. It allows for an ending such as ".dev".
const prefixTypos = 4

// withMisspeltPrefix returns the sorted keys that have one of our names, and almost the default prefix. A prefix of the
// user's own can be just as close to that of another team.
func withMisspeltPrefix(annotations map[string]string, prefix string) (keys []string) {
	if prefix != session.DefaultAnnotationPrefix {
		return nil
	}

	for key := range annotations {
		written, name, _ := strings.Cut(key, "/")
		if written != prefix && slices.Contains(component.AnnotationNames(), name) && phrase.EditDistance(written, prefix) <= prefixTypos {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}
