package engine

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// mayHavePasswords reports whether a Secret of a component may have a generated password. Only the live objects tell
// whether a generated value just restarts pods, because the state masks it.
func (e *Engine) mayHavePasswords(ctx context.Context, prior *record.Prior, found record.Found) bool {
	if !leave.KnowsGenerated(prior, found.Record) {
		return true
	}
	if len(generated.WithoutTimes(found.Record.Generated)) == 0 {
		return false
	}

	items := slices.DeleteFunc(slices.Clone(found.Record.Inventory), func(item record.Item) bool {
		return item.ID.GroupKind() != object.SecretKind && !object.ControlsPods(item.ID.GroupKind())
	})
	live, err := observe.ListOwned(ctx, e.access, found.Owner, items)
	return err != nil || len(generated.PossiblePasswords(found.Record.Generated, live)) > 0
}
