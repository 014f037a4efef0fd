package main

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// progress is the output of a report. While the report is silent, it says how far the suite is. A
// terminal gets one line that changes, and a log a line for each silent minute.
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
}

func newProgress(suite string, out io.Writer) *progress {
	now := time.Now()
	p := &progress{out: out, suite: suite, start: now, lastOutput: now}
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
	if e.Test != "" && (e.Action == "pass" || e.Action == "fail" || e.Action == "skip") {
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
			case <-done:
				return
			}
		}
	}()
	return func() { done <- struct{}{} }
}

func (p *progress) show(now time.Time) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state := "compiling the tests"
	if p.started {
		state = fmt.Sprintf("%d tests and subtests have ended", p.ended)
	}
	line := fmt.Sprintf("%s: %s (%s)", p.suite, state, now.Sub(p.start).Round(time.Second))
	switch {
	case p.terminal:
		_, _ = fmt.Fprintf(p.out, "\r%s\033[K", line)
		p.shown = true
	case now.Sub(p.lastOutput) >= time.Minute:
		_, _ = fmt.Fprintln(p.out, line)
		p.lastOutput = now
	}
}
