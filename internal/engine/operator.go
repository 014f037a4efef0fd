package engine

import (
	"cmp"
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/session"
	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
)

// Operation says who works on a component between its applies.
type Operation struct {
	Component component.Identity
	// ServiceAccount takes precedence over that of the last apply. DefaultServiceAccount applies if
	// there is neither.
	ServiceAccount, DefaultServiceAccount string
	// ShowLogs shows logs even if they may contain a secret that this run does not know.
	ShowLogs bool
}

// Operator reads the record of a component, and returns an operator for it.
func (e *Engine) Operator(ctx context.Context, op Operation) (operate.Operator, error) {
	rec, err := follow.Load(ctx, e.access, op.Component)
	if err != nil {
		return operate.Operator{}, err
	}
	recorded, _ := rec.Inputs["service_account_name"].(string)
	actor, err := e.As(rec.Namespace, cmp.Or(op.ServiceAccount, recorded, op.DefaultServiceAccount))
	if err != nil {
		return operate.Operator{}, err
	}
	known, _ := e.peers.Applied.Load(op.Component.Key())
	access := follow.AccessFor(actor.access, rec.Settings).With(func(options *session.Options) {
		options.HideLogs = rec.SecretInputs && !known && !op.ShowLogs
	})
	return operate.Operator{Access: access, Record: rec}, nil
}
