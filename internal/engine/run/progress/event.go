package progress

import (
	"fmt"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Kind says what has happened.
type Kind string

// The kinds of events.
const (
	KindPhase       Kind = "phase"
	KindPlanning    Kind = "planning"
	KindWaveStarted Kind = "wave started"
	KindWaveReady   Kind = "wave ready"
	KindHookStarted Kind = "hook started"
	KindWaiting     Kind = "waiting"
	KindRetrying    Kind = "retrying"
	KindDeleting    Kind = "deleting"
	KindPodDeleted  Kind = "pod deleted"
	KindRollingBack Kind = "rolling back"
	KindFinished    Kind = "finished"
	KindFailed      Kind = "failed"
)

// Event is something that has happened to a component. It may name objects, but not quote them.
type Event struct {
	Kind Kind
	// Component is "namespace/name". The sink sets it.
	Component string
	// Wave is zero for events outside of waves.
	Wave Wave
	// Line is the text for a log; empty for none.
	Line string
	// Status says what the component waits for, for a terminal; empty for nothing new. The wait lasts
	// until the context of the event ends, or until the component does something else.
	Status string
	// Reason and Note are the content of a Kubernetes event; empty for none. Warning is its type.
	Reason, Note string
	Warning      bool
}

// Wave is the position of a wave in an apply, or of a hook in its event.
type Wave struct {
	// Event is the hook's event, such as "pre-install"; empty for a wave.
	Event string
	// Number counts from 1 to Total. Order is the apply-order.
	Number, Total, Order int
	// Objects counts the objects of this wave, and Later those of all later waves.
	Objects, Later int
}

func (w Wave) String() string {
	if w.Event != "" {
		return fmt.Sprintf("%s hook %d of %d", w.Event, w.Number, w.Total)
	}
	return fmt.Sprintf("wave %d of %d", w.Number, w.Total)
}

func countObjects(n int) string { return phrase.Counted(n, "object", "objects") }

// EnteredPhase reports a new phase of the component.
func EnteredPhase(reason, note string) Event {
	return Event{Kind: KindPhase, Reason: reason, Note: note}
}

// Blocked reports that a deletion cannot start yet.
func Blocked(reason, note string) Event {
	return Event{Kind: KindPhase, Reason: reason, Note: note, Warning: true}
}

// WaveStarted reports the start of a wave. actions counts what happens to its objects.
func WaveStarted(w Wave, actions string) Event {
	return Event{Kind: KindWaveStarted, Wave: w, Line: fmt.Sprintf("%s: %s: %s", w, countObjects(w.Objects), actions)}
}

// WaveReady reports the end of a wave. The only wave of an apply gets no Kubernetes event.
func WaveReady(w Wave, elapsed time.Duration) Event {
	e := Event{Kind: KindWaveReady, Wave: w, Line: fmt.Sprintf("%s: ready after %s", w, elapsed)}
	if w.Total > 1 {
		e.Reason = "WaveReady"
		e.Note = fmt.Sprintf("%s (apply-order %d) is ready: %s, after %s",
			w, w.Order, countObjects(w.Objects), elapsed)
	}
	return e
}

// HookStarted reports the start of a Helm hook.
func HookStarted(w Wave, key string) Event {
	return Event{Kind: KindHookStarted, Wave: w, Line: w.String() + ": " + key}
}

// Waiting reports a wait. The text continues the word "waiting".
func Waiting(format string, args ...any) Event {
	line := "waiting " + fmt.Sprintf(format, args...)
	return Event{Kind: KindWaiting, Line: line, Status: line}
}

// Pending reports the current status of a wait. It may be repeated often, because no log gets it.
func Pending(format string, args ...any) Event {
	return Event{Kind: KindWaiting, Status: fmt.Sprintf(format, args...)}
}

// Unready reports the objects that are not ready yet to a log, each with its status. w is zero outside of waves.
func Unready(w Wave, statuses []string) Event {
	e := Event{Kind: KindWaiting, Line: fmt.Sprintf("waiting for %d: %s", len(statuses), phrase.SortedList(statuses))}
	if w.Total > 0 {
		e.Wave = w
		e.Line = w.String() + ": " + e.Line
	}
	return e
}

// Retrying reports a write that got no answer.
func Retrying(cause error) Event {
	line := fmt.Sprintf("retrying, because the API server or one of its webhooks does not answer: %v", cause)
	return Event{Kind: KindRetrying, Line: line, Status: line}
}

// Deleting reports a stage of a deletion. orphaned are the objects that stay in the cluster.
func Deleting(deleted, orphaned []string) Event {
	line := fmt.Sprintf("deleting %d: %s", len(deleted), phrase.SortedList(deleted))
	if len(orphaned) > 0 {
		line += fmt.Sprintf("; leaving %d: %s", len(orphaned), phrase.SortedList(orphaned))
	}
	return Event{Kind: KindDeleting, Line: line}
}

// PodDeleted reports the deletion of a pod that has blocked the update of a StatefulSet.
func PodDeleted(pod, set string) Event {
	note := fmt.Sprintf("%s was not ready and belonged to a superseded revision, so it blocked the update of %s", pod, set)
	return Event{
		Kind:    KindPodDeleted,
		Line:    "deleted a stuck pod: " + note,
		Reason:  "StuckPodDeleted",
		Note:    note,
		Warning: true,
	}
}

// RollingBack reports the start of a rollback.
func RollingBack(cause error, elapsed time.Duration) Event {
	return Event{Kind: KindRollingBack, Line: fmt.Sprintf("rolling back after %s: %s", elapsed, fault.Headline(cause))}
}

// Finished reports the success of an apply. size counts the objects of the component.
func Finished(status string, revision int64, size int, elapsed time.Duration) Event {
	return Event{
		Kind:   KindFinished,
		Line:   fmt.Sprintf("%s, revision %d, %s, %s", status, revision, countObjects(size), elapsed),
		Reason: status,
		Note:   fmt.Sprintf("%s, finished after %s", countObjects(size), elapsed),
	}
}

// Failed reports the failure of an apply.
func Failed(reason string, cause error, elapsed time.Duration) Event {
	headline := fault.Headline(cause)
	return Event{
		Kind:    KindFailed,
		Line:    fmt.Sprintf("%s after %s: %s", reason, elapsed, headline),
		Reason:  reason,
		Note:    headline,
		Warning: true,
	}
}
