package parallel

import (
	"context"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Group is an [errgroup.Group] that hands the panic of a goroutine to its caller. Nobody else could recover it, so it
// would end the provider, with the applies of all components. The zero value is a group without a limit.
type Group struct {
	// calls is nil until the zero value is used.
	calls      *errgroup.Group
	firstPanic atomic.Pointer[Panic]
}

// WithContext returns a group, and a context that ends with its first error or panic, or when [Group.Wait] returns.
func WithContext(ctx context.Context) (*Group, context.Context) {
	calls, ctx := errgroup.WithContext(ctx)
	return &Group{calls: calls}, ctx
}

func (g *Group) group() *errgroup.Group {
	if g.calls == nil {
		g.calls = &errgroup.Group{}
	}
	return g.calls
}

// SetLimit limits the goroutines that run at a time.
func (g *Group) SetLimit(n int) { g.group().SetLimit(n) }

// Go calls a function in a new goroutine. It blocks while the group is at its limit.
func (g *Group) Go(call func() error) {
	g.group().Go(func() (err error) {
		defer func() {
			if reason := recover(); reason != nil {
				caught := PanicOf(reason)
				g.firstPanic.CompareAndSwap(nil, caught)
				err = caught
			}
		}()
		return call()
	})
}

// Wait waits for all goroutines, and returns the first error.
//
// If a goroutine has panicked, Wait panics with its [*Panic]. An error would not do: some callers collect their
// results in a list, ignore the error, and would take the missing result for a success.
func (g *Group) Wait() error {
	err := g.group().Wait()
	if caught := g.firstPanic.Load(); caught != nil {
		panic(caught)
	}
	return err
}

// WaitGroup is like [Group], for calls that do not fail.
type WaitGroup struct{ group Group }

// Go calls a function in a new goroutine.
func (w *WaitGroup) Go(call func()) {
	w.group.Go(func() error {
		call()
		return nil
	})
}

// Wait waits for all goroutines, and repeats the panic of one.
func (w *WaitGroup) Wait() { _ = w.group.Wait() }
