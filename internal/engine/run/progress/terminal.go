package progress

import (
	"context"
	"strings"
	"sync"
	"time"
)

const (
	// Silence is how long a wait lasts before a terminal shows it. Most waits end sooner.
	Silence = 15 * time.Second
	// linePause is the shortest time between two lines about a component.
	linePause = 10 * time.Second
	// longestLine limits the characters of a line, because the cluster writes a part of it.
	longestLine = 300
)

// Terminal tells a user what the components of a run wait for. It is safe for concurrent use.
type Terminal struct {
	writeLine func(string) error
	mu        sync.Mutex
	waits     map[componentKey]*shownWait
}

// componentKey identifies a component in a run. Masked names would not.
type componentKey string

// shownWait is the current wait of a component.
type shownWait struct {
	// line describes the wait; empty if there is none. shown is its last line on the terminal.
	line, shown string
	// over is closed when the wait ends without an event.
	over <-chan struct{}
	// began is the start of the wait. written is when the component last had a line, in any wait.
	began, written time.Time
	// showing reports whether [Terminal.show] is running.
	showing bool
}

// NewTerminal returns a terminal whose lines go to a function. That function may block.
func NewTerminal(writeLine func(string) error) *Terminal {
	return &Terminal{writeLine: writeLine, waits: map[componentKey]*shownWait{}}
}

// subscriber turns the events of a component into lines. It never waits for the terminal. name is what
// its lines begin with.
func (t *Terminal) subscriber(key componentKey, name func() string) Subscriber {
	return func(ctx context.Context, e Event) {
		// Events of these kinds can occur in the middle of a wait, and leave it as it is. Any other event without a
		// status, such as the start of a wave, ends the wait by clearing its line.
		continuesWait := e.Kind == KindWaiting || e.Kind == KindPodDeleted || e.Kind == KindPlanning
		if e.Status == "" && continuesWait {
			return
		}
		line := ""
		if e.Status != "" {
			line = oneLine(name() + ": " + e.Status)
		}

		t.mu.Lock()
		defer t.mu.Unlock()
		if t.waits[key] == nil {
			t.waits[key] = &shownWait{}
		}
		w := t.waits[key]
		if !w.isOngoing() {
			// The former wait is over, so the silence begins again.
			w.began = time.Now()
			w.shown = ""
		}
		w.line = line
		w.over = ctx.Done()

		// Each component has at most one goroutine, which also picks up newer lines.
		if !w.showing && w.hasUnshownLine() {
			w.showing = true
			go t.show(w)
		}
	}
}

// show writes the line of a wait when it is due, until the terminal is up to date. Lines that are
// replaced in the meantime are dropped. A line that could not be written is tried again.
func (t *Terminal) show(w *shownWait) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for w.hasUnshownLine() {
		restOfSilence := time.Until(w.began.Add(Silence))
		restOfLinePause := time.Until(w.written.Add(linePause))
		if pause := max(restOfSilence, restOfLinePause); pause > 0 {
			// The wait may end or change meanwhile, so check it again afterwards.
			t.runUnlocked(func() { time.Sleep(pause) })
			continue
		}

		line := w.line
		failed := false
		t.runUnlocked(func() { failed = t.writeLine(line) != nil })
		w.written = time.Now()
		if !failed {
			w.shown = line
		}
	}
	w.showing = false
}

// runUnlocked releases the caller's lock during a slow call, so that events never wait for it.
func (t *Terminal) runUnlocked(slow func()) {
	t.mu.Unlock()
	defer t.mu.Lock()
	slow()
}

func (w *shownWait) hasUnshownLine() bool { return w.isOngoing() && w.line != w.shown }

// isOngoing reports whether the component still waits. A wait ends with its context, or with an event without a status.
func (w *shownWait) isOngoing() bool {
	select {
	case <-w.over:
		return false
	default:
		return w.line != ""
	}
}

// oneLine joins the lines of a masked text, and shortens it.
func oneLine(text string) string {
	line := []rune(strings.Join(strings.Fields(text), " "))
	if len(line) > longestLine {
		return string(line[:longestLine]) + " …"
	}
	return string(line)
}
