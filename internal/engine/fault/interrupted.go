package fault

import (
	"context"
	"errors"
	"slices"
	"time"
)

// Interrupted returns the error of an operation whose context has ended.
func Interrupted(ctx context.Context) error {
	return interrupted(ctx, "The provider has recorded the completed changes. Run the same command again to continue.")
}

// interrupted returns an error that says why a context has ended: another run has taken the component's Lease, a
// timeout has passed, or the user has pressed Ctrl-C. outcome tells the user what has become of the work.
func interrupted(ctx context.Context, outcome string) error {
	if errors.Is(context.Cause(ctx), ErrLostLease) {
		return ComponentErrorf("Another run is changing the component",
			"This run did not respond for some time, and %w. Run terraform plan again when the other run is over.", ErrLostLease)
	}
	if IsOutOfTime(ctx) {
		return ComponentErrorf("The operation took too long", "The operation exceeded its limit in the timeouts block. %s", outcome)
	}
	return ComponentErrorf("The operation was interrupted", "The run was cancelled. %s", outcome)
}

// OrInterrupted returns err, or the error of [Interrupted] if err only says that the context has ended.
func OrInterrupted(ctx context.Context, err error) error {
	if isCausedByContext(ctx, err) {
		return Interrupted(ctx)
	}
	return err
}

// OrInterruptedBeforeChanges is like [OrInterrupted], for an operation that has not changed an object yet.
func OrInterruptedBeforeChanges(ctx context.Context, err error) error {
	if isCausedByContext(ctx, err) {
		return interrupted(ctx, "No object was changed.")
	}
	return err
}

// isCausedByContext reports whether err only says that ctx has ended. The same error of a single request that has
// timed out does not count while ctx is alive.
func isCausedByContext(ctx context.Context, err error) bool {
	return ctx.Err() != nil && (errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded))
}

// ErrLostLease is the cause of a context that ends because another run has taken over the
// component.
var ErrLostLease = errors.New("another run has taken over the component")

// IsOutOfTime reports whether an operation ended because it reached the limit in the timeouts
// block.
func IsOutOfTime(ctx context.Context) bool {
	return errors.Is(context.Cause(ctx), context.DeadlineExceeded)
}

// The time that an operation has to explain what it waited for. After Ctrl-C, an impatient user may
// press it again, and then Terraform loses the new state.
const (
	explainAfterTimeout = 5 * time.Second
	explainAfterCancel  = 2 * time.Second
)

// InterruptedWithDetails returns the error of [Interrupted], followed by what the operation was waiting for. explain
// gets a little time to find that out, unless another run has taken over the component.
func InterruptedWithDetails(ctx context.Context, explain func(context.Context) error) error {
	if errors.Is(context.Cause(ctx), ErrLostLease) {
		return Interrupted(ctx)
	}

	limit := explainAfterCancel
	if IsOutOfTime(ctx) {
		limit = explainAfterTimeout
	}
	brief, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	return errors.Join(Interrupted(ctx), explain(brief))
}

// InterruptedWithProblems is like [InterruptedWithDetails] for an operation that already knows its problems. It leaves out
// those that only say that the context has ended.
func InterruptedWithProblems(ctx context.Context, problems ...error) error {
	return InterruptedWithDetails(ctx, func(context.Context) error {
		isInterruption := func(err error) bool { return isCausedByContext(ctx, err) }
		return errors.Join(slices.DeleteFunc(slices.Clone(problems), isInterruption)...)
	})
}
