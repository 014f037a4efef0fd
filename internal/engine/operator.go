package engine

import (
	"cmp"
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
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

// Operator reads the record of a component, and returns an [operate.Operator], which can await, test or restart the
// component, and read its Secrets.
func (e *Engine) Operator(ctx context.Context, op Operation) (operate.Operator, error) {
	rec, err := follow.Load(ctx, e.access, op.Component)
	if err != nil {
		return operate.Operator{}, err
	}

	recorded, _ := rec.Inputs["service_account_name"].(string)
	impersonated, err := e.As(rec.Namespace, cmp.Or(op.ServiceAccount, recorded, op.DefaultServiceAccount))
	if err != nil {
		return operate.Operator{}, err
	}

	// The logs of pods can contain secrets. Only an apply of the component in this run has learned which ones to
	// mask. Without one, the logs of a component with secret inputs are hidden, unless the user asks for them.
	access := impersonated.access
	appliedInThisRun, _ := e.peers.Applied.Load(op.Component.Key())
	if !appliedInThisRun && !op.ShowLogs {
		access = access.With(func(options *session.Options) { options.Logs = session.LogsIfMaskable })
	}
	return operate.Operator{Access: follow.AccessFor(access, rec), Record: rec}, nil
}
