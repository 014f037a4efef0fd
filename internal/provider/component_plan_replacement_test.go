package provider

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

func TestTheObjectsOfASuspendedReplacementAreUnknownIfItsDeletionCanChangeThem(t *testing.T) {
	for _, mayDiffer := range []bool{false, true} {
		var m componentModel
		m.setPlanned(preview.Planned{MayDifferAfterDeletion: mayDiffer})

		unknown := []bool{m.Objects.IsUnknown(), m.Changes.IsUnknown()}
		if diff := cmp.Diff([]bool{mayDiffer, mayDiffer}, unknown); diff != "" {
			t.Errorf("with MayDifferAfterDeletion = %t, unknown objects and changes:\n%s", mayDiffer, diff)
		}
	}
}
