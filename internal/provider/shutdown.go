package provider

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"
)

// shutdownTimeout is the time that Terraform gives a provider to stop, minus the time that the provider
// needs to exit.
const shutdownTimeout = 1500 * time.Millisecond

// Shutdown contains the last steps of a provider, after Terraform has received all its answers.
type Shutdown struct {
	mu    sync.Mutex
	steps []func(context.Context)
}

// OnExit adds a step. The step must return when its context ends.
func (e *Shutdown) OnExit(step func(context.Context)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.steps = append(e.steps, step)
}

// Run runs all steps at the same time, and waits for them. Their context ends after [shutdownTimeout].
func (e *Shutdown) Run(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, shutdownTimeout)
	defer cancel()
	e.mu.Lock()
	defer e.mu.Unlock()
	var all sync.WaitGroup
	for _, step := range e.steps {
		all.Go(func() { step(ctx) })
	}
	all.Wait()
	e.steps = nil
}

// terminationGrace covers the longest end of an interrupted apply, which includes a rollback.
const terminationGrace = 30 * time.Second

// DelayTermination keeps the provider alive for a while after SIGTERM. Pipelines send that signal to
// Terraform and its providers at once. Terraform then interrupts the provider, and needs its answers.
func DelayTermination() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	go func() {
		<-signals
		time.Sleep(terminationGrace)
		os.Exit(1)
	}()
}
