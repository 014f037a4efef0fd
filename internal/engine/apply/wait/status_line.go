package wait

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// causeEvery is how often a wait reads the pods that its line on the terminal is about.
const causeEvery = 2 * readPodsEvery

// statusLine tells a terminal what a wait is waiting for.
type statusLine struct {
	waiter  *Waiter
	targets []*Target
	options Options
	began   time.Time
	// subject is the target that the line names. cause is what kept its pods from running at lastRead.
	subject  *Target
	cause    string
	lastRead time.Time
}

// tell emits the status of the wait. It reads pods only if a terminal is about to show them.
func (l *statusLine) tell(ctx context.Context) {
	if !l.waiter.Sink.HasTerminal() {
		return
	}
	unready := slices.DeleteFunc(slices.Clone(l.targets), (*Target).IsReady)
	if len(unready) == 0 {
		return
	}

	first := unready[0]
	if first != l.subject {
		// The line is about another object now, so the known cause no longer fits.
		l.subject = first
		l.cause = ""
		l.lastRead = time.Time{}
	}

	if l.needsCause() {
		brief, cancel := context.WithTimeout(ctx, readPodsEvery)
		defer cancel()
		pods := newPods(brief, l.waiter.Access, first)
		// A read that has timed out finds no pods, and must not erase the known cause.
		if brief.Err() == nil {
			l.cause = diagnosis.PodCause(pods)
		}
		l.lastRead = time.Now()
	}

	reason := cmp.Or(l.cause, strings.TrimSuffix(first.Result.Message, "."))
	l.waiter.Sink.Emit(ctx, progress.Pending("%s. %s: %s",
		progressText(l.options, len(l.targets), len(unready)), first.Change.ID, reason))
}

// needsCause reports whether it is time to read the pods of the subject.
func (l *statusLine) needsCause() bool {
	// A terminal shows a wait only after progress.Silence. The reads start just early enough for its first line.
	isShownSoon := time.Since(l.began) >= progress.Silence-causeEvery
	return isShownSoon && time.Since(l.lastRead) >= causeEvery
}

// progressText says how far a wait has come.
func progressText(options Options, targets, unready int) string {
	wave := options.Wave
	if wave.Event != "" {
		// This is a Helm hook.
		return "waiting for the " + wave.String()
	}

	// Objects of the wave that are neither targets nor left to later steps count as ready. A wait outside of waves, as
	// in a rollback, has no wave.Objects, so its targets are the total.
	total := max(wave.Objects, targets+options.Later)
	text := fmt.Sprintf("%d of %s ready", total-options.Later-unready, phrase.Counted(total, "object", "objects"))
	switch {
	case options.OutwaitFailures:
		// Only a rollback sets this option.
		return "rollback: " + text
	case wave.Total > 1:
		return wave.String() + ": " + text
	}
	return text
}
