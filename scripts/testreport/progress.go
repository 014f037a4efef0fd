package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"
)

// progress is the output of a report. While the report is silent, it says how far the suite is. A
// terminal gets one line that changes, and a log a line for each silent minute. It also
// ends the run if a test exceeds the deadline.
type progress struct {
	mutex      sync.Mutex
	out        io.Writer
	terminal   bool
	suite      string
	start      time.Time
	lastOutput time.Time
	started    bool // a test runs, so something is compiled
	ended      int
	shown      bool // the terminal has a line to erase
	running    running
	deadline   time.Duration // for each test; 0 means none
	blocked    error         // names the test that has exceeded it
}

func newProgress(suite string, deadline time.Duration, out io.Writer) *progress {
	now := time.Now()
	p := &progress{out: out, suite: suite, start: now, lastOutput: now, running: newRunning(), deadline: deadline}
	if file, ok := out.(*os.File); ok {
		info, err := file.Stat()
		p.terminal = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	return p
}

// Write writes a part of the report.
func (p *progress) Write(text []byte) (int, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.shown {
		_, _ = io.WriteString(p.out, "\r\033[K") // the next write reports the error
	}
	p.shown, p.lastOutput = false, time.Now()
	return p.out.Write(text)
}

func (p *progress) count(e event) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.started = p.started || e.Test != ""
	p.running.add(e, time.Now())
	if e.Test != "" && e.isEnd() {
		p.ended++
	}
}

// watch shows the progress until the returned function is called.
func (p *progress) watch() (stop func()) {
	ticker, done := time.NewTicker(time.Second), make(chan struct{})
	go func() {
		defer ticker.Stop()
		for {
			select {
			case now := <-ticker.C:
				p.show(now)
				p.enforceDeadline(now)
			case <-done:
				return
			}
		}
	}()
	return func() { done <- struct{}{} }
}

func (p *progress) enforceDeadline(now time.Time) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	working := p.running.working()
	if p.deadline == 0 || p.blocked != nil || len(working) == 0 || now.Sub(working[0].since) < p.deadline {
		return
	}
	oldest := working[0]
	p.blocked = fmt.Errorf("%s %w within %s", testKey(oldest.pkg, oldest.name), errBlocked, p.deadline)
	_, _ = fmt.Fprintf(p.out, "\n--- %v. Stopping the run, and printing the stacks.\n", p.blocked)
	if err := stopTests(oldest.pkg); err != nil {
		_, _ = fmt.Fprintln(p.out, "cannot stop the tests:", err)
	}
}

func (p *progress) show(now time.Time) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state := "compiling the tests"
	if p.started {
		state = fmt.Sprintf("%d tests have ended", p.ended)
	}
	line := fmt.Sprintf("%s: %s (%s)", p.suite, state, now.Sub(p.start).Round(time.Second))
	var names []string
	for _, t := range p.running.working() {
		names = append(names, t.name)
	}
	if len(names) > 0 {
		line += ", running " + strings.Join(names, ", ")
	}
	switch {
	case p.terminal:
		// A line that wraps could not be erased.
		_, _ = fmt.Fprintf(p.out, "\r%.79s\033[K", line)
		p.shown = true
	case now.Sub(p.lastOutput) >= time.Minute:
		_, _ = fmt.Fprintln(p.out, line)
		p.lastOutput = now
	}
}
