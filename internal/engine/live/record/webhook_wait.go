package record

import (
	"context"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// webhookWait repeats the writes of records, backups and Leases while an admission webhook is down, as during
// the restart of a policy engine. The zero value does not wait.
type webhookWait struct {
	// grace is how long a write is repeated.
	grace time.Duration
	sink  progress.Sink
}

// webhookWaitOf returns a wait that shows up in the progress of the component with a namespace and name.
func webhookWaitOf(access *session.Access, namespace, name string) webhookWait {
	return webhookWait{
		grace: access.WebhookGrace,
		sink:  access.Sink(component.Identity{Namespace: namespace, Name: name}),
	}
}

// retry calls write, and repeats it while an admission webhook does not answer, until the grace period ends.
func (w webhookWait) retry(ctx context.Context, write func() error) error {
	var webhookErr error
	_, err := cluster.Repeat(ctx, cluster.RetryPolicy{cluster.Webhook: w.grace}, func() (struct{}, error) {
		err := write()
		if webhookErr == nil && cluster.ReasonOf(err) == cluster.Webhook {
			// The user is told of the wait once, at the first failure.
			webhookErr = err
			w.sink.Emit(ctx, progress.Retrying(err))
		}
		return struct{}{}, err
	})

	if err != nil && webhookErr != nil && ctx.Err() != nil {
		// The context may have ended in the middle of a further attempt, whose error would not name the webhook.
		return webhookErr
	}
	return err
}
