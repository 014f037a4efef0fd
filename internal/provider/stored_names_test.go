package provider

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names in private state, in hints and in notifications. Package record pins the
// private state of a component under the key "memory".
func TestStoredNames(t *testing.T) {
	storednames.Check(t, storednames.Roots{
		"blueprint-" + privateKey: blueprint.Private{},
		plannedCreateKey:          component.Identity{},
		replacementKey:            replacement{},
		deletionKey:               engine.DeletionPlan{},
		driftKey:                  hiddenDrift{},
		"hint-of-move":            hint.Move{},
		"hint-of-cluster":         component.Reference{},
		"notification":            fluxEvent{},
	})
}
