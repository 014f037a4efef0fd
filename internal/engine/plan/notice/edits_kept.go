package notice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

var topicEditsKept = &topic{
	title: "{n} {object|objects} of component {component} will keep secret values that were edited outside Terraform",
	closing: " The apply does not reset these fields, because the templates now render the edited values, usually with lookup. " +
		"If the edit was a mistake, restore the former values in the cluster before you apply.",
}

// EditsKept names the secret fields that were edited in the cluster, and that the templates now render with the edited
// values. The plan shows only a changed mask for them, which looks as if the apply reset the edit.
func EditsKept(f Findings) []Notice {
	// A create has no drift, and without a lookup the templates cannot have seen an edit.
	if f.Preview.Baseline.Prior == nil || !f.Preview.Desired.Rendered.LookedUp {
		return nil
	}

	var lines []string
	for _, change := range f.Changes {
		// The refresh gives a secret field this mask if its live value is not the applied one.
		refreshed := f.Preview.Baseline.Prior.Objects[change.Key]
		if change.Live == nil || !strings.Contains(refreshed, fields.DriftedMask) {
			continue
		}

		inState, _ := object.DecodeCanonical(refreshed) // The refresh has encoded it.
		// What remains are the fields that have drifted, and whose new manifest has the live value.
		kept := slices.DeleteFunc(fields.MaskedPointers(inState), func(pointer string) bool {
			mask, _ := jsonvalue.ValueAt(inState, pointer)
			live, _ := fields.LiveValue(inState, change.Live.Object, pointer)
			inManifest := fields.PlaceIn(change.Object.Object, inState, pointer) // The index of a list item can differ.
			planned, rendered := jsonvalue.ValueAt(change.Object.Object, inManifest)
			return mask != fields.DriftedMask || !rendered || object.LeafText(planned) != object.LeafText(live)
		})
		if len(kept) > 0 {
			slices.Sort(kept)
			lines = append(lines, fmt.Sprintf(" %s   %s", change.ID, display.FieldNames(kept)))
		}
	}
	return noticePerLine(topicEditsKept, lines)
}
