package record

import (
	"context"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// webhookWait lets the provider's own objects outlast the restart of a policy engine, like those of a component.
// The zero value does not wait.
type webhookWait struct {
	grace time.Duration
	sink  progress.Sink
}

func webhookWaitOf(s *session.Access, namespace, name string) webhookWait {
	return webhookWait{grace: s.WebhookGrace, sink: s.Sink(component.Identity{Namespace: namespace, Name: name})}
}

// outlast repeats a write while its webhook does not answer. It also blames the webhook if the context ends in the
// middle of a further attempt.
func (w webhookWait) outlast(ctx context.Context, write func() error) error {
	var silence error
	_, err := cluster.Repeat(ctx, cluster.RetryPolicy{cluster.Webhook: w.grace}, func() (struct{}, error) {
		err := write()
		if silence == nil && cluster.ReasonOf(err) == cluster.Webhook {
			silence = err
			w.sink.Emit(ctx, progress.Retrying(err))
		}
		return struct{}{}, err
	})
	if err != nil && silence != nil && ctx.Err() != nil {
		return silence
	}
	return err
}
