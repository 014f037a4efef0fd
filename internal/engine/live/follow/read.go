package follow

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Load reads the record of a component. It fails if there is none.
func Load(ctx context.Context, s *session.Access, id component.Identity) (*record.Record, error) {
	rec, err := record.OpenStore(s, id.Namespace, id.Name).Load(ctx)
	if err != nil {
		return nil, fault.OrInterruptedBeforeChanges(ctx, s.ConnectionError(err))
	}
	if rec != nil {
		return rec, nil
	}

	advice := "Check the name, the namespace and the cluster."
	// The other components are only a hint, so an error does not matter.
	headers, _ := record.Headers(ctx, s.ProviderCluster(), id.Namespace)
	if len(headers) > 0 {
		advice = "The namespace has these components: " + record.PhaseList(headers) + "."
	}
	return nil, AbsentError{
		fault.ComponentErrorf("The component does not exist", "Component %s has no record in the cluster. %s", id, advice),
	}
}

// NotRecorded returns the error about a record that is too old to have the "tests" or the "values" of its component.
func NotRecorded(id component.Identity, what string) error {
	return fault.ComponentErrorf("The "+what+" are not recorded yet",
		"Component %s was last applied by an earlier version of the provider. "+
			"Apply any change to it first, for example to ready_timeout.", id)
}

// AbsentError means that a component or a part of it does not exist, at least not yet.
type AbsentError struct{ Err error }

func (e AbsentError) Error() string { return e.Err.Error() }

func (e AbsentError) Unwrap() error { return e.Err }

// AccessFor returns an access that judges objects like the provider which has written a record, and that
// hides logs which it cannot mask.
func AccessFor(s *session.Access, rec *record.Record) *session.Access {
	return s.With(func(options *session.Options) {
		settings := rec.Settings
		options.AnnotationPrefix = cmp.Or(settings.AnnotationPrefix, options.AnnotationPrefix)
		options.Readiness = component.Readiness{
			ReadyWhen:   settings.ReadyWhen,
			FailedWhen:  settings.FailedWhen,
			KstatusOnly: settings.KstatusOnly,
		}

		// Only an apply knows the secret inputs of a component, so nobody else can find them in a log.
		if options.Logs == session.LogsIfMaskable && rec.SecretInputs {
			options.Logs = session.LogsHidden
		}
	})
}

// Read returns the current state of a component, without pods.
func Read(ctx context.Context, s *session.Access, rec *record.Record) (*Snapshot, error) {
	return read(ctx, AccessFor(s, rec), rec, rec, readLease(ctx, s, rec))
}

// read makes a snapshot from fresh reads, without watches. first is the record at the beginning of a watch, or else
// rec.
func read(ctx context.Context, s *session.Access, rec, first *record.Record, leaseState lease) (*Snapshot, error) {
	live, err := health.ReadLive(ctx, s, rec, rec.Owner())
	if err != nil {
		return nil, err
	}
	NoteSecrets(s, rec, live)

	about, err := health.OfLive(ctx, s, rec, live, nil)
	if err != nil {
		return nil, err
	}
	snapshot := &Snapshot{access: s, Record: rec, Report: about, Groups: groupsOf(rec, about, s.OwnerLabels(), nil)}
	snapshot.judge(first, leaseState)
	return snapshot, nil
}

// readLease finds out whether a run holds the Lease with which an apply or a destroy locks the component.
func readLease(ctx context.Context, s *session.Access, rec *record.Record) lease {
	exists, stale, err := record.NewLease(s, rec.Identity(s)).Peek(ctx)
	switch {
	case err != nil:
		return leaseUnknown
	case !exists:
		return leaseAbsent
	case stale:
		return leaseExpired
	}
	return leaseHeld
}

// Diagnosis explains the objects that are not ready, as a failed apply does.
func (s *Snapshot) Diagnosis(ctx context.Context) []string {
	var unready []diagnosis.Unready
	for _, o := range s.Objects() {
		// An object that the apply has not written yet cannot be what it waits for.
		if o.Done || o.Scheduled {
			continue
		}
		about := diagnosis.Unready{ID: o.Item.ID, Key: o.Key, Live: o.Live, Status: o.Status()}
		if o.Live != nil {
			about.UID = o.Live.GetUID()
		}
		unready = append(unready, about)
	}
	return s.Report.SecretParts.RedactLines(diagnosis.Explain(ctx, s.access, unready).Lines)
}

// Err returns nil if the component is ready, and otherwise the error that an apply would give after the same wait.
func (s *Snapshot) Err(ctx context.Context, waited time.Duration) error {
	switch s.Result {
	case Ready:
		return nil
	case Deleted:
		return fault.ComponentErrorf("The component does not exist",
			"Component %s was deleted during the wait.", s.Record.Identity(s.access))
	}

	var lines []string
	if s.Cause != "" {
		lines = append(lines, " "+s.Cause)
	}
	// The record knows why its last apply has failed.
	if cause := s.Record.LastCause(); cause != "" && s.Result == Failed {
		lines = append(lines, " Cause: "+cause)
	}

	// The first unfinished group is where the rollout stands.
	for _, group := range s.Groups {
		if done := group.Done(); done < len(group.Objects) {
			lines = append(lines, fmt.Sprintf(" %s: %d of %d done.", group.Heading(), done, len(group.Objects)))
			break
		}
	}

	lines = slices.Concat(lines, s.RejectionLines(), []string{""}, s.Diagnosis(ctx))
	return &fault.NotReadyError{
		Component: s.Record.Identity(s.access).String(),
		Waited:    waited,
		Failed:    s.Result == Failed,
		Lines:     lines,
	}
}
