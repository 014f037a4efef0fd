package acceptance

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Two creates of one component fail the plan. Terraform also plans a single create several times, which is no
// duplicate.
func TestAccComponentCreatedTwice(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := newStory(t, "duplicate")
	s.onOneMachine()
	s.files(oneMap)
	s.component(`for_each = toset(["blue", "green"])`)
	s.expectSays(unwrapped(s.refused()), "Two resources would create the same component", "also creates component NAMESPACE/web")

	s.component()
	s.apply()
	s.apply("-replace=component.web")
	s.component(createFirst)
	s.apply("-replace=component.web")
	s.terraform(0, "taint", "-no-color", "component.web")
	s.apply()
	s.destroy()
}
