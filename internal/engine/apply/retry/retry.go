// Package retry keeps the deadline of an apply or a deletion, and retries requests until then.
//
// The caller's policy says which errors are worth a retry, and for how long. All others are returned at once.
package retry

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Budget is the time that an operation has. Don't renew it while requests are running.
//
// The provider waits for an outage in the middle of an apply, but not before the first write. So it reports a wrong
// address immediately.
type Budget struct {
	access            *session.Access
	sink              progress.Sink
	timeout           time.Duration
	started, deadline time.Time
}

// Start returns a budget that begins now.
func Start(s *session.Access, sink progress.Sink, timeout time.Duration) *Budget {
	now := s.Now()
	return &Budget{access: s, sink: sink, timeout: timeout, started: now, deadline: now.Add(timeout)}
}

// Deadline returns when the current part of the operation has to be finished.
func (b *Budget) Deadline() time.Time { return b.deadline }

// Renew gives the next part of the operation the whole timeout.
func (b *Budget) Renew() { b.deadline = b.access.Now().Add(b.timeout) }

// Elapsed returns the time since the start of the operation.
func (b *Budget) Elapsed() time.Duration {
	return b.access.Now().Sub(b.started).Round(time.Millisecond)
}

// Repeat retries a request until it succeeds, until its retry policy ends, or until the deadline. It tries at least
// once, and returns the last answer.
func (b *Budget) Repeat(
	ctx context.Context, retries cluster.RetryPolicy, write func() (*unstructured.Unstructured, error),
) (*unstructured.Unstructured, error) {
	untilDeadline, cancel := context.WithDeadline(ctx, b.deadline)
	defer cancel()

	// The user learns why the apply stalls, if the API server or a webhook does not answer. The message is repeated
	// only if the reason changes.
	var reported cluster.Reason
	return cluster.Repeat(untilDeadline, retries, func() (*unstructured.Unstructured, error) {
		written, err := write()
		reason := cluster.ReasonOf(err)
		if cluster.IsUnanswered(err) && reason != reported {
			reported = reason
			b.sink.Emit(untilDeadline, progress.Retrying(err))
		}
		return written, err
	})
}

// OutlastOutages returns a context in which each read waits for an API server that restarts, but not beyond the
// deadline. Call it after the first write.
func (b *Budget) OutlastOutages(ctx context.Context) context.Context {
	patience := func() time.Duration { return min(b.access.Outage, b.deadline.Sub(b.access.Now())) }
	return b.access.ProviderCluster().OutlastOutages(ctx, patience, func() { b.sink.Emit(ctx, waitingForServer) })
}

var waitingForServer = progress.Waiting("until the API server answers again")

// RetryOutage retries a write during an outage of the API server, which includes transient errors. Reads need no such
// call; see [Budget.OutlastOutages].
func (b *Budget) RetryOutage(ctx context.Context, request func() error) error {
	retries := cluster.RetryPolicy{cluster.Unreachable: b.access.Outage}
	_, err := b.Repeat(ctx, retries, func() (*unstructured.Unstructured, error) { return nil, request() })
	return b.access.ConnectionError(err)
}

// AfterConflict reports whether a request has ended in a conflict, and gets another attempt with the current version
// of its object. The first attempt has the number 1.
func AfterConflict(err error, attempt int) bool {
	return cluster.ReasonOf(err) == cluster.Conflict && attempt < cluster.ConflictAttempts
}

// AwaitServer waits until the API server answers again, for at most the duration of an outage. It
// fails if another cluster answers.
func AwaitServer(ctx context.Context, s *session.Access, id component.Identity) error {
	ctx, cancel := context.WithTimeout(ctx, s.Outage)
	defer cancel()

	s.Sink(id).Emit(ctx, waitingForServer)
	_, err := cluster.Eventually(ctx, func() (struct{}, error) {
		// Reading the record shows that the server answers. But the cluster may have been recreated at the same
		// address.
		_, err := record.OpenStore(s, id.Namespace, id.Name).Load(ctx)
		if err == nil {
			err = s.ProviderCluster().ConfirmID(ctx)
		}
		return struct{}{}, err
	}, cluster.Unreachable)
	return err
}
