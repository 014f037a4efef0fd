package prune

import "context"

// Patience can end a wait before its deadline, while requests go on. A rollback needs that after Ctrl-C.
type Patience func(context.Context) (context.Context, context.CancelFunc)

// Limit returns the context for one wait. A nil Patience does not shorten it.
func (p Patience) Limit(ctx context.Context) (context.Context, context.CancelFunc) {
	if p == nil {
		return context.WithCancel(ctx)
	}
	return p(ctx)
}
