package apply

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

func TestObjectsThatAreHeldBackDoNotCountAsReady(t *testing.T) {
	instance := &decide.Change{Want: &component.Want{ID: object.ID{Group: "example.com", Kind: "Database", Name: "db"}}}
	want := []string{" Wave 1 of 1 (apply-order 0): 1 of 3 objects are ready.", " 1 object of this wave is held back: Database.example.com/db."}
	if diff := cmp.Diff(want, progressLines(progress.Wave{Number: 1, Total: 1, Objects: 3}, 1, []*decide.Change{instance})); diff != "" {
		t.Error(diff)
	}
}
