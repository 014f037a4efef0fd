package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestAKustomizationWithoutResourcesPlansTheirDeletion(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "")
	list := func(resources string) {
		s.component.Source = source.Files{"kustomization.yaml": "resources: [" + resources + "]", "a.yaml": configMap("a")}
	}
	list("a.yaml")
	s.mustApply()

	list("")
	s.compare("1 to delete", s.mustPlan().Preview.Planned.Summary)
	s.mustApply()
	s.compare(true, s.live("ConfigMap/a") == nil)
	s.wantNothingToDo()
}
