package follow

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Observer receives the progress of a rollout. Its functions are called one at a time.
type Observer struct {
	Changed func(*Snapshot)
	// Logged gets the lines that running hooks write; nil for none.
	Logged func(LogLine)
}

// settle is how long a watch collects changes before it looks at them.
const settle = 100 * time.Millisecond

// Watch follows a component until the result is final, or until a timeout if that is not zero. It
// returns the last snapshot. While nothing changes, it only checks now and then that its watches work.
func Watch(
	ctx context.Context, s *session.Access, rec *record.Record, timeout time.Duration, observer Observer,
) (*Snapshot, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s = AccessFor(s, rec)
	w := &watcher{
		troubled: map[string]string{},
		access:   s,
		observer: observer,
		first:    rec,
		record:   rec,
		mirrors:  newMirrors(s),
		logs:     newLogs(),
	}
	var over <-chan time.Time
	if timeout > 0 {
		over = time.After(timeout)
	}
	w.mirrors.notify()
	look := w.mirrors.changed
	var settled <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case line := <-w.logs.lines:
			observer.Logged(line)
		case <-settled:
			look = w.mirrors.changed
		case <-w.expires:
			w.expire(ctx)
		case <-over:
			return w.confirm(ctx, true)
		case <-look:
			last, err := w.look(ctx)
			if err != nil || last != nil {
				return last, err
			}
			look = nil
			settled = time.After(settle)
		}
	}
}

// watcher is the state of one [Watch].
type watcher struct {
	access   *session.Access
	observer Observer
	mirrors  *mirrors
	logs     *logs
	masks    health.Masks
	// troubled are the last states of the pods that did not become ready, by name.
	troubled map[string]string
	// first is the record at the beginning. version is the resource version of the current one.
	first, record *record.Record
	version       string
	// renewal is the resource version of the Lease. If it stays the same, the Lease expires.
	renewal string
	// reread is the version of the Lease when it last seemed to expire.
	reread  string
	expires <-chan time.Time
	expired bool
}

// look reports the current state. It returns a snapshot if that is final.
func (w *watcher) look(ctx context.Context) (*Snapshot, error) {
	s := w.access
	id := w.record.Identity(w.access)
	version, err := w.mirrors.version(ctx, record.SecretType, id.Namespace, record.SecretName(id.Name))
	if err != nil {
		return nil, s.ConnectionError(fmt.Errorf("watching the record of component %s: %w", id, err))
	}
	if version != w.version || version == "" {
		exists, err := w.load(ctx)
		if err != nil {
			return nil, err
		}
		w.version = version
		if !exists {
			return w.confirm(ctx, false)
		}
	}
	s = w.access
	live, err := w.mirrors.live(ctx, w.record, version)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	note(&w.masks, s, w.record, live)
	family := w.mirrors.family(ctx, live)
	about, err := health.OfLive(ctx, s, w.record, live, family)
	if err != nil {
		return nil, err
	}
	now := &Snapshot{
		access: s,
		Record: w.record,
		Report: about,
		Groups: groupsOf(w.record, about, s.OwnerLabels(), family),
	}
	now.judge(w.first, w.lease(ctx))
	w.noteTroubled(now)
	if w.observer.Logged != nil && !s.HidesLogs() {
		w.logs.start(ctx, now)
	}
	if !now.Result.IsFinal() {
		w.observer.Changed(now)
		return nil, nil
	}
	last, err := w.confirmed(ctx)
	if err != nil || !last.Result.IsFinal() {
		// The watch that is behind will report a change.
		return nil, err
	}
	last.adoptPods(now)
	return w.finish(last), nil
}

// load reads the record, and reports whether it exists. A large record can lose a part while it is read.
func (w *watcher) load(ctx context.Context) (bool, error) {
	store := record.OpenStore(w.access, w.record.Namespace, w.record.Name)
	rec, err := store.Load(ctx)
	if _, damaged := errors.AsType[*record.UnreadableError](err); damaged {
		rec, err = store.Load(ctx)
	}
	if rec != nil {
		w.record = rec
		w.access = AccessFor(w.access, rec)
		w.mirrors.access = w.access
	}
	return rec != nil, w.access.ConnectionError(err)
}

func (w *watcher) lease(ctx context.Context) lease {
	renewal, err := w.mirrors.version(ctx, cluster.LeaseType, w.record.Namespace, record.SecretName(w.record.Name))
	if renewal != w.renewal {
		// The holder may have died long before the watch began.
		isFirstSight := w.expires == nil
		w.expired = isFirstSight && readLease(ctx, w.access, w.record) == leaseExpired
		w.renewal = renewal
		w.expires = time.After(w.access.Leases.Duration)
	}
	switch {
	case err != nil:
		return leaseUnknown
	case renewal == "":
		return leaseAbsent
	case w.expired:
		return leaseExpired
	}
	return leaseHeld
}

// expire marks the Lease as expired, unless a read finds a renewal that the watch has not reported.
func (w *watcher) expire(ctx context.Context) {
	name := record.SecretName(w.record.Name)
	live, err := w.access.ProviderCluster().Get(ctx, cluster.LeaseType, w.record.Namespace, name)
	renewed := err == nil && live.GetResourceVersion() != w.renewal && live.GetResourceVersion() != w.reread
	if renewed {
		w.reread = live.GetResourceVersion()
		w.expires = time.After(w.access.Leases.Duration)
		return
	}
	w.expired = true
	w.mirrors.notify()
}

// confirmed reads the component again, because each watch can be behind the others.
func (w *watcher) confirmed(ctx context.Context) (*Snapshot, error) {
	// A run saves the record before it releases the Lease.
	held := readLease(ctx, w.access, w.record)
	if held == leaseHeld && w.expired {
		held = leaseExpired
	}
	exists, err := w.load(ctx)
	if err != nil {
		return nil, err
	}
	if !exists {
		report := &health.Report{Component: w.record.Identity(w.access).Key()}
		return &Snapshot{access: w.access, Record: w.record, Report: report, Result: Deleted}, nil
	}
	return read(ctx, w.access, w.record, w.first, held)
}

// confirm returns the confirmed state if it is final, or if the time is over.
func (w *watcher) confirm(ctx context.Context, over bool) (*Snapshot, error) {
	last, err := w.confirmed(ctx)
	if err != nil || (!over && !last.Result.IsFinal()) {
		return nil, err
	}
	if !last.Result.IsFinal() {
		last.Cause = "The time limit was reached."
	}
	return w.finish(last), nil
}

// noteTroubled remembers what a rollback removes before the watch ends.
func (w *watcher) noteTroubled(now *Snapshot) {
	for _, o := range now.Objects() {
		for _, pod := range o.Pods {
			if pod.Done {
				delete(w.troubled, pod.Name)
			} else if pod.live.DeletionTimestamp == nil {
				w.troubled[pod.Name] = pod.Name + " (" + pod.State + ")"
			}
		}
	}
}

func (w *watcher) finish(last *Snapshot) *Snapshot {
	if last.Cause == rolledBack && len(w.troubled) > 0 {
		last.Cause += " These pods were not ready: " + phrase.Listed(slices.Sorted(maps.Values(w.troubled))) + "."
	}
	w.logs.drain(w.observer.Logged)
	w.observer.Changed(last)
	return last
}

// adoptPods takes over the pods of another snapshot.
func (s *Snapshot) adoptPods(other *Snapshot) {
	pods := map[string][]Pod{}
	for _, o := range other.Objects() {
		pods[o.Key] = o.Pods
	}
	for _, group := range s.Groups {
		for i, o := range group.Objects {
			if o.Live != nil {
				group.Objects[i].Pods = pods[o.Key]
			}
		}
	}
}
