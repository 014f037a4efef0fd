package prune

import "context"

// WaitLimit can end a wait before its deadline, while requests go on. A rollback needs that after Ctrl-C.
type WaitLimit func(context.Context) (context.Context, context.CancelFunc)

// Limit returns the context for one wait. A nil WaitLimit does not shorten it.
func (l WaitLimit) Limit(ctx context.Context) (context.Context, context.CancelFunc) {
	if l == nil {
		return context.WithCancel(ctx)
	}
	return l(ctx)
}
