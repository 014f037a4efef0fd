package provider

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// A suspended component has no objects, but its summary counts those that it would apply.
func TestTheSummaryOfASuspendedReplacementIsUnknownWithItsObjects(t *testing.T) {
	for _, mayDiffer := range []bool{false, true} {
		var m componentModel
		m.setPlanned(preview.Planned{Summary: "suspended, 2 to create", MayDifferAfterDeletion: mayDiffer})

		unknown := []bool{m.Summary.IsUnknown(), m.Objects.IsUnknown(), m.Changes.IsUnknown()}
		if diff := cmp.Diff([]bool{mayDiffer, mayDiffer, mayDiffer}, unknown); diff != "" {
			t.Errorf("with MayDifferAfterDeletion = %t, unknown summary, objects and changes:\n%s", mayDiffer, diff)
		}
	}
}
