package cluster

import (
	"context"
	"errors"
	"sync/atomic"
	"time"
)

// OutlastOutages returns a context whose reads and dry runs wait for an API server that restarts. Call it once the
// server has answered, so that a wrong address still fails immediately. Writes do not wait, because only their callers
// know what a lost answer means.
//
// patience returns how long a wait that begins now may take. report is called when the server is found to be down.
func (c *Cluster) OutlastOutages(ctx context.Context, patience func() time.Duration, report func()) context.Context {
	return context.WithValue(ctx, outageKey{}, &outageWait{cluster: c, operation: ctx, patience: patience, report: report})
}

// HasWaitedInVain reports whether a read has given up on the API server, and none has got an answer since.
func HasWaitedInVain(ctx context.Context) bool {
	w, waits := ctx.Value(outageKey{}).(*outageWait)
	return waits && w.wasInVain.Load()
}

type outageKey struct{}

// outageWait is what the reads of one operation share during an outage.
type outageWait struct {
	cluster *Cluster
	// operation ends with an interrupt, unlike the contexts of the requests that clean up after it.
	operation context.Context
	patience  func() time.Duration
	report    func()

	// waiting counts the reads that wait. Only the first one reports the outage.
	waiting atomic.Int32
	// wasInVain keeps each further read from waiting for the whole time again.
	wasInVain atomic.Bool
}

// throughOutage sends a read. If the answer suggests an outage, it waits for the API server, and sends the read once
// more. So an aggregated API that is down for good causes no long wait.
func throughOutage[T any](ctx context.Context, read func() (T, error), suggestsOutage func(T, error) bool) (T, error) {
	answer, err := read()
	w, waits := ctx.Value(outageKey{}).(*outageWait)
	switch {
	case !waits:
	case err == nil && !suggestsOutage(answer, err):
		w.wasInVain.Store(false)
	case suggestsOutage(answer, err) && w.awaitServer(ctx):
		return read()
	}
	return answer, err
}

// awaitServer reports whether the same cluster answers again in time.
func (w *outageWait) awaitServer(read context.Context) bool {
	patience := w.patience()
	if patience <= 0 || w.wasInVain.Load() {
		return false
	}
	ctx, cancel := context.WithTimeout(w.operation, patience)
	defer cancel()
	defer context.AfterFunc(read, cancel)()

	// Even a refusal shows that the server is back, so the user needs no permission for this request.
	confirm := func() (struct{}, error) { return struct{}{}, w.cluster.compareID(ctx) }
	_, err := confirm()
	if IsOutage(err) {
		if w.waiting.Add(1) == 1 {
			w.report()
		}
		_, err = Eventually(ctx, confirm, Unreachable)
		w.waiting.Add(-1)
	}

	isBack := ctx.Err() == nil && !errors.Is(err, ErrDifferentCluster)
	if !isBack && read.Err() == nil {
		w.wasInVain.Store(true)
	}
	return isBack
}
