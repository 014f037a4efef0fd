package forecast

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// debounce is the time in which Terraform starts the plans that have waited for a finished one.
	debounce = 100 * time.Millisecond
	// idleTimeout is how long a plan waits for the plans beside it.
	idleTimeout = 10 * time.Second
)

// Pace tells how far Terraform has come with a run. The zero value is ready, and safe for concurrent use.
type Pace struct {
	applying atomic.Bool
	// waited means that no apply has followed a plan in time.
	waited atomic.Bool

	mu sync.Mutex
	// busy counts the running plans, except those that wait for the others. events counts its changes.
	busy, events int
	// idle is closed once no plan has run for the time of debounce; nil if no plan waits for that.
	idle chan struct{}
}

// BeginPlan notes that Terraform has asked for a plan. Call end when it gets the answer.
func (p *Pace) BeginPlan() (end func()) {
	p.count(1)
	return func() { p.count(-1) }
}

func (p *Pace) count(plans int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.busy += plans
	p.events++
	if p.busy > 0 || p.idle == nil {
		return
	}
	seen := p.events
	time.AfterFunc(debounce, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.events == seen && p.idle != nil {
			close(p.idle)
			p.idle = nil
		}
	})
}

// WaitIdle lets a plan wait until all other plans have ended or wait, too. They all continue together.
// An apply ends the wait, because a repeated plan does not depend on the others.
func (p *Pace) WaitIdle(ctx context.Context) {
	p.mu.Lock()
	if p.IsApplying() {
		p.mu.Unlock()
		return
	}
	if p.idle == nil {
		p.idle = make(chan struct{})
	}
	idle := p.idle
	p.mu.Unlock()
	p.count(-1)
	defer p.count(1)
	select {
	case <-idle:
	case <-time.After(idleTimeout):
	case <-ctx.Done():
	}
}

// BeginApply notes that Terraform applies a component. All further plans of the process are repeated ones.
func (p *Pace) BeginApply() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.applying.Store(true)
	if p.idle != nil {
		close(p.idle)
		p.idle = nil
	}
}

// IsApplying reports whether [Pace.BeginApply] was called.
func (p *Pace) IsApplying() bool { return p.applying.Load() }

// AppliesWithin reports whether an apply has begun, or begins in time. Terraform applies a component right after
// it has repeated its plan. So if a plan with changes has ended and no apply follows, it was a first one.
// That holds for the later plans, too, so these do not wait.
func (p *Pace) AppliesWithin(ctx context.Context, grace time.Duration) bool {
	defer time.AfterFunc(grace, func() { p.waited.Store(true) }).Stop()
	for !p.IsApplying() && !p.waited.Load() && ctx.Err() == nil {
		time.Sleep(debounce / 10)
	}
	return p.IsApplying()
}
