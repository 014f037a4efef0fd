package preview

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// TestHooks returns the test hooks that the record keeps, because the action component_test has no source to render.
func (p Preview) TestHooks() []record.Hook {
	var hooks []record.Hook
	for _, test := range p.Desired.Rendered.Tests {
		hooks = append(hooks, record.Hook{
			Event:       "test",
			Key:         test.ID().String(),
			Object:      test.Object.Object,
			Substituted: test.Substituted,
		})
	}
	return hooks
}
