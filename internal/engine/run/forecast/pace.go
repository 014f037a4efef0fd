package forecast

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// When a plan ends, Terraform starts the plans of the resources that depend on it. debounce is the time that it
	// gets for that, before the run counts as idle.
	debounce = 100 * time.Millisecond
	// idleTimeout is how long a plan waits for the plans beside it, so that one slow download does not hold up all
	// charts.
	idleTimeout = 10 * time.Second
)

// Pace tells how far Terraform has come with a run. Terraform tells a provider neither which plans are still to come,
// nor whether it repeats a plan during an apply. The zero value is ready, and safe for concurrent use.
type Pace struct {
	applying atomic.Bool
	// waitedInVain means that no apply has followed a plan in time. So this process makes the plan that the user
	// approves.
	waitedInVain atomic.Bool

	mu sync.Mutex
	// busy counts the running plans, except those that wait for the others. busyChanges counts how often it has changed.
	busy, busyChanges int
	// idle is closed once no plan has run for the time of debounce; nil if no plan waits for that.
	idle chan struct{}
}

// BeginPlan notes that Terraform has asked for a plan. Call end when it gets the answer.
func (p *Pace) BeginPlan() (end func()) {
	p.addBusy(1)
	return func() { p.addBusy(-1) }
}

// addBusy changes the number of running plans. If none is left, it wakes the plans in [Pace.WaitIdle] after the time of
// debounce.
func (p *Pace) addBusy(plans int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.busy += plans
	p.busyChanges++
	if p.busy > 0 || p.idle == nil {
		// A plan still runs, or none waits.
		return
	}

	seen := p.busyChanges
	time.AfterFunc(debounce, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		// A plan that has begun meanwhile cancels this timer's work. And BeginApply may already have woken the plans.
		if p.busyChanges == seen && p.idle != nil {
			close(p.idle)
			p.idle = nil
		}
	})
}

// WaitIdle lets a plan wait until all other plans have ended or wait, too. So a chart learns of the CRDs of an
// operator that Terraform plans at the same time. All waiting plans continue together. An apply ends the wait,
// because a repeated plan does not depend on the others.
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

	// A waiting plan does not count as busy, or the run would never be idle.
	p.addBusy(-1)
	defer p.addBusy(1)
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
	// Wake the plans in WaitIdle.
	if p.idle != nil {
		close(p.idle)
		p.idle = nil
	}
}

// IsApplying reports whether [Pace.BeginApply] was called.
func (p *Pace) IsApplying() bool { return p.applying.Load() }

// AppliesWithin reports whether an apply has begun, or begins in time. It tells the plan that the user approves from
// the one that Terraform repeats: only the latter is followed at once by the apply of its component. Once a wait has
// been in vain, later plans of the process do not wait.
func (p *Pace) AppliesWithin(ctx context.Context, grace time.Duration) bool {
	// The timer ends the loop below, also for the other plans that wait in it.
	defer time.AfterFunc(grace, func() { p.waitedInVain.Store(true) }).Stop()
	for !p.IsApplying() && !p.waitedInVain.Load() && ctx.Err() == nil {
		time.Sleep(debounce / 10)
	}
	return p.IsApplying()
}
