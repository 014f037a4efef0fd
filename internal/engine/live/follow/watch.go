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

// settleTime is how long a watch collects changes before it looks at them.
const settleTime = 100 * time.Millisecond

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

	var timedOut <-chan time.Time
	if timeout > 0 {
		timedOut = time.After(timeout)
	}

	// The caller has read the record, so the address of the cluster is right.
	started := time.Now()
	ctx = s.ProviderCluster().OutlastOutages(ctx, func() time.Duration {
		if timeout > 0 {
			return min(s.Outage, timeout-time.Since(started))
		}
		return s.Outage
	}, func() {})

	// The first look needs no change.
	w.mirrors.notify()
	changed := w.mirrors.changed
	var settled <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case line := <-w.logs.lines:
			observer.Logged(line)
		case <-settled:
			changed = w.mirrors.changed
		case <-w.expires:
			w.expire(ctx)
		case <-timedOut:
			return w.confirmAndFinish(ctx, true)
		case <-changed:
			last, err := w.look(ctx)
			if err != nil || last != nil {
				return last, err
			}
			// A nil channel blocks, so further changes are collected until the pause is over.
			changed = nil
			settled = time.After(settleTime)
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

	// first is the record at the beginning, and record the current one.
	first, record *record.Record
	// recordVersion is the resource version that the watch had for the record when it was last loaded.
	recordVersion string

	// leaseVersion is the resource version of the Lease in the watch. Each renewal changes it.
	leaseVersion string
	// rereadVersion is the version that a direct read has found when the Lease last seemed to expire.
	rereadVersion string
	// expires fires if the Lease is not renewed for its duration. It is nil until a Lease has been seen.
	expires <-chan time.Time
	expired bool
}

// look makes a snapshot from the watches, and passes it to the observer. It returns the snapshot if that is final, and
// nil if the watch has to go on.
func (w *watcher) look(ctx context.Context) (*Snapshot, error) {
	s := w.access
	id := w.record.Identity(w.access)
	version, err := w.mirrors.version(ctx, record.SecretType, id.Namespace, record.SecretName(id.Name))
	if err != nil {
		return nil, s.ConnectionError(fmt.Errorf("watching the record of component %s: %w", id, err))
	}

	// Load the record if it has changed. Without a version, it is deleted, or the watch is behind.
	if version != w.recordVersion || version == "" {
		exists, err := w.load(ctx)
		if err != nil {
			return nil, err
		}
		w.recordVersion = version
		if !exists {
			return w.confirmAndFinish(ctx, false)
		}
	}

	// The new record may have other settings, for which load has replaced the access.
	s = w.access
	live, err := w.mirrors.live(ctx, w.record, version)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	noteNewSecrets(&w.masks, s, w.record, live)
	descendants := w.mirrors.descendants(ctx, live)
	about, err := health.OfLive(ctx, s, w.record, live, descendants)
	if err != nil {
		return nil, err
	}

	now := &Snapshot{
		access: s,
		Record: w.record,
		Report: about,
		Groups: groupsOf(w.record, about, s.OwnerLabels(), descendants),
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

	// Each watch can be behind the others, so direct reads have to confirm a final result. They read no pods.
	last, err := w.readAgain(ctx)
	if err != nil || !last.Result.IsFinal() {
		// The watch that is behind will report a change.
		return nil, err
	}
	last.copyPodsFrom(now)
	return w.finish(last), nil
}

// load reads the record, and reports whether it exists. If it does, the watcher continues with it and with its
// settings.
func (w *watcher) load(ctx context.Context) (bool, error) {
	store := record.OpenStore(w.access, w.record.Namespace, w.record.Name)
	rec, err := store.Load(ctx)
	if _, damaged := errors.AsType[*record.UnreadableError](err); damaged {
		// A large record consists of several Secrets, and a save can delete one while they are read.
		rec, err = store.Load(ctx)
	}

	if rec != nil {
		w.record = rec
		w.access = AccessFor(w.access, rec)
		w.mirrors.access = w.access
	}
	return rec != nil, w.access.ConnectionError(err)
}

// lease returns the state of the Lease as the watch has it. Each renewal restarts the timer for its expiry.
func (w *watcher) lease(ctx context.Context) lease {
	leaseVersion, err := w.mirrors.version(ctx, cluster.LeaseType, w.record.Namespace, record.SecretName(w.record.Name))
	if leaseVersion != w.leaseVersion {
		// The holder may have died long before the watch began. So at the first sight of a Lease, check its timestamp
		// instead of waiting for the timer.
		isFirstSight := w.expires == nil
		w.expired = isFirstSight && readLease(ctx, w.access, w.record) == leaseExpired
		w.leaseVersion = leaseVersion
		w.expires = time.After(w.access.Leases.Duration)
	}

	switch {
	case err != nil:
		return leaseUnknown
	case leaseVersion == "":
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
	renewed := err == nil && live.GetResourceVersion() != w.leaseVersion && live.GetResourceVersion() != w.rereadVersion
	if renewed {
		// The watch is behind. Remember the version, so that the same renewal does not count twice.
		w.rereadVersion = live.GetResourceVersion()
		w.expires = time.After(w.access.Leases.Duration)
		return
	}

	w.expired = true
	w.mirrors.notify()
}

// readAgain makes a snapshot from direct reads, because each watch can be behind the others.
func (w *watcher) readAgain(ctx context.Context) (*Snapshot, error) {
	// Read the Lease first. A run saves the record before it releases the Lease, so the other order could combine an
	// unfinished record with an absent Lease, which looks like a failure.
	leaseState := readLease(ctx, w.access, w.record)
	if leaseState == leaseHeld && w.expired {
		// The watcher has seen no renewal for a whole duration, whatever the timestamp of the Lease says.
		leaseState = leaseExpired
	}

	exists, err := w.load(ctx)
	if err != nil {
		return nil, err
	}
	if !exists {
		report := &health.Report{Component: w.record.Identity(w.access).Key()}
		return &Snapshot{access: w.access, Record: w.record, Report: report, Result: Deleted}, nil
	}
	return read(ctx, w.access, w.record, w.first, leaseState)
}

// confirmAndFinish reads the component again, and ends the watch if the result is final or the time is over. Otherwise
// it returns nil, and the watch goes on.
func (w *watcher) confirmAndFinish(ctx context.Context, timedOut bool) (*Snapshot, error) {
	last, err := w.readAgain(ctx)
	if err != nil || (!timedOut && !last.Result.IsFinal()) {
		return nil, err
	}
	if !last.Result.IsFinal() {
		last.Cause = "The time limit was reached."
	}
	return w.finish(last), nil
}

// noteTroubled remembers the pods that are not ready, because a rollback removes them before the watch ends. A
// terminating pod keeps its earlier state, which says what was wrong.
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

// finish passes the remaining log lines and the last snapshot to the observer. After a rollback, it adds the pods that
// were not ready to the cause.
func (w *watcher) finish(last *Snapshot) *Snapshot {
	if last.Cause == rolledBack && len(w.troubled) > 0 {
		last.Cause += " These pods were not ready: " + phrase.Listed(slices.Sorted(maps.Values(w.troubled))) + "."
	}
	w.logs.drain(w.observer.Logged)
	w.observer.Changed(last)
	return last
}

// copyPodsFrom gives the objects that still exist their pods from another snapshot.
func (s *Snapshot) copyPodsFrom(other *Snapshot) {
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
