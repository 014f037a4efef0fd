package ledger

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Borrow adds objects to [record.Record.Borrowed].
func (l *Ledger) Borrow(objects ...record.Borrowed) {
	l.mu.Lock()
	defer l.mu.Unlock()

	known := map[record.Borrowed]bool{}
	// The record is a shallow copy, and may share the slice with that of the plan.
	l.record.Borrowed = slices.DeleteFunc(slices.Concat(l.record.Borrowed, objects), func(b record.Borrowed) bool {
		repeats := known[b]
		known[b] = true
		return repeats
	})
}

// ReturnBorrowed passes [record.Record.Borrowed] to label, and keeps only the entries that this returns. After an
// error, it keeps all.
func (l *Ledger) ReturnBorrowed(ctx context.Context, label func(context.Context, []record.Borrowed) ([]record.Borrowed, error)) error {
	remaining, err := label(ctx, l.record.Borrowed)
	if err == nil {
		l.record.Borrowed = remaining
	}
	return err
}
