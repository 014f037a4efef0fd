package cluster

import (
	"context"
	"errors"
	"math"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

// retry repeats a request while repeating can help, and returns the last answer. It honours
// Retry-After. Requests that are not safe to repeat carry preconditions.
//
// The transport retries discovery and schema requests, below the libraries that send them. The
// caller retries all other requests.
func retry[T any](ctx context.Context, request func() (T, error)) (T, error) {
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

// retryable reports whether repeating a request can help (rules-runs.md, "Time limits and retries").
// An unreachable server gets only a few attempts, so that a wrong address is reported within
// seconds, and one that swallows requests within minutes.
func retryable(err error, attempt int) bool {
	switch ReasonOf(err) {
	case Transient:
		return true
	case Unauthorized:
		// The transport asks an exec plugin for other credentials after a refusal, and
		// reads a token file again.
		return attempt < 2
	case Unreachable:
		timedOut := errors.Is(err, errNoAnswer)
		return (attempt < 4 && !timedOut) || attempt < 2
	default:
		return false
	}
}

// backoff returns the pace of retries: from 0.1 s, doubling up to 5 s.
func backoff() wait.Backoff {
	return wait.Backoff{Duration: 100 * time.Millisecond, Factor: 2, Jitter: 0.2, Steps: 8, Cap: 5 * time.Second}
}

func retryAfter(err error) (time.Duration, bool) {
	seconds, ok := apierrors.SuggestsClientDelay(err)
	return time.Duration(seconds) * time.Second, ok
}

// RetryPolicy says with which errors a request is repeated, and for how long after the first error of
// each reason. The time for [Unreachable] also holds for [Transient], because an outage shows as either.
type RetryPolicy map[Reason]time.Duration

func (p RetryPolicy) with(reason Reason) time.Duration {
	if reason == Transient {
		return max(p[Transient], p[Unreachable])
	}
	return p[reason]
}

// UntilDeadline is the time of a [RetryPolicy] that ends only with the context.
const UntilDeadline time.Duration = math.MaxInt64

// Repeat repeats a request as long as its policy allows, and returns the last answer. It stops when
// the context ends.
func Repeat[T any](ctx context.Context, retries RetryPolicy, request func() (T, error)) (T, error) {
	pace := backoff()
	pace.Steps = 1 << 20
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
		if time.Since(since[reason]) >= retries.with(reason) {
			return answer, err
		}
		select {
		case <-ctx.Done():
			return answer, err
		case <-time.After(min(pace.Step(), time.Second)):
		}
	}
}

// Eventually is [Repeat] for errors that may last until the context ends: the kind of a
// new CRD is not served immediately.
func Eventually[T any](ctx context.Context, request func() (T, error), reasons ...Reason) (T, error) {
	retries := RetryPolicy{}
	for _, reason := range reasons {
		retries[reason] = UntilDeadline
	}
	return Repeat(ctx, retries, request)
}

// ConflictAttempts is how often to read and decide again if an object changes while it is written.
const ConflictAttempts = 5
