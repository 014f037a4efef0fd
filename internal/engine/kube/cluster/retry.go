package cluster

import (
	"context"
	"errors"
	"math"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

// retry is [retryBriefly] for a request that changes nothing. With [Cluster.OutlastOutages], it also waits for an API
// server that restarts.
func retry[T any](ctx context.Context, read func() (T, error)) (T, error) {
	return throughOutage(ctx,
		func() (T, error) { return retryBriefly(ctx, read) },
		func(_ T, err error) bool { return IsOutage(err) })
}

// retryBriefly repeats a request while repeating can help, and returns the last answer. It gives up when the pauses of
// [backoff] are used up, and honours Retry-After. Requests that are not safe to repeat carry preconditions.
//
// Discovery and schema requests do not pass here, because libraries send them. [retryTransport] repeats those.
func retryBriefly[T any](ctx context.Context, request func() (T, error)) (T, error) {
	pace := backoff()
	for attempt := 1; ; attempt++ {
		answer, err := request()
		if err == nil || pace.Steps == 0 || !retryable(err, attempt) {
			return answer, err
		}

		pause := pace.Step()
		if after, ok := retryAfter(err); ok {
			pause = after
		}
		select {
		case <-ctx.Done():
			return answer, errors.Join(err, context.Cause(ctx))
		case <-time.After(pause):
		}
	}
}

// retryable reports whether repeating a request can help. attempt counts
// the requests that were sent, from 1.
func retryable(err error, attempt int) bool {
	switch ReasonOf(err) {
	case Transient:
		return true
	case Unauthorized:
		// The transport asks an exec plugin for other credentials after a refusal, and
		// reads a token file again.
		return attempt < 2
	case Unreachable:
		// Four attempts report a wrong address within seconds. A request that has run into its time limit has already
		// taken long, so it gets only two.
		timedOut := errors.Is(err, errNoAnswer)
		return (attempt < 4 && !timedOut) || attempt < 2
	default:
		return false
	}
}

// backoff returns the pace of retries: from 0.1 s, doubling. Its steps are used up before a pause would exceed 5 s.
func backoff() wait.Backoff {
	return wait.Backoff{Duration: 100 * time.Millisecond, Factor: 2, Jitter: 0.2, Steps: 8, Cap: 5 * time.Second}
}

// retryAfter returns the pause that the server has asked for, if any.
func retryAfter(err error) (time.Duration, bool) {
	seconds, ok := apierrors.SuggestsClientDelay(err)
	return time.Duration(seconds) * time.Second, ok
}

// RetryPolicy says with which errors a request is repeated, and for how long after the first error of
// each reason. The time for [Unreachable] also holds for [Transient], because an outage shows as either.
type RetryPolicy map[Reason]time.Duration

// limitFor returns for how long errors of a reason are repeated. It is zero for a reason that the policy lacks.
func (p RetryPolicy) limitFor(reason Reason) time.Duration {
	if reason == Transient {
		return max(p[Transient], p[Unreachable])
	}
	return p[reason]
}

// UntilDeadline is the time of a [RetryPolicy] that ends only with the context.
const UntilDeadline time.Duration = math.MaxInt64

// Repeat repeats a request as long as its policy allows, and returns the last answer. It stops when the context ends.
// Unlike [retryBriefly], it does not limit the number of attempts, and pauses for at most a second.
func Repeat[T any](ctx context.Context, retries RetryPolicy, request func() (T, error)) (T, error) {
	pace := backoff()
	pace.Steps = 1 << 20
	// since has the time of the first error of each reason.
	since := map[Reason]time.Time{}
	for {
		answer, err := request()
		if err == nil {
			return answer, nil
		}

		reason := ReasonOf(err)
		if since[reason].IsZero() {
			since[reason] = time.Now()
		}
		if time.Since(since[reason]) >= retries.limitFor(reason) {
			return answer, err
		}

		select {
		case <-ctx.Done():
			return answer, err
		case <-time.After(min(pace.Step(), time.Second)):
		}
	}
}

// Eventually is [Repeat] for errors of the given reasons, which may last until the context ends. For example, the kind
// of a new CRD is not served immediately.
func Eventually[T any](ctx context.Context, request func() (T, error), reasons ...Reason) (T, error) {
	retries := RetryPolicy{}
	for _, reason := range reasons {
		retries[reason] = UntilDeadline
	}
	return Repeat(ctx, retries, request)
}

// ConflictAttempts is how often to read and decide again if an object changes while it is written.
const ConflictAttempts = 5
