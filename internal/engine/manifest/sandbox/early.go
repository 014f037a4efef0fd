package sandbox

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// earlyEvaluations are the evaluations that slow charts have asked for, and that no rendering has taken yet.
type earlyEvaluations struct {
	mu    sync.Mutex
	byKey map[string]*earlyEvaluation
	// queued is the number of renderings that wait for a slot or a core.
	queued int

	// used counts the results that renderings have got.
	used atomic.Int64
}

// earlyEvaluation runs in a process of its own, so it takes nothing from the limits of any rendering.
type earlyEvaluation struct {
	// stop kills the process, unless it has finished.
	stop context.CancelFunc
	// done is closed when slot and core are free again. result is then nil if the evaluation is of no use.
	done   chan struct{}
	result *spec.Evaluation
}

// withEarly returns an input whose rendering can ask for an early evaluation, and take the result of one.
func (p *Pool) withEarly(ctx context.Context, in Input) Input {
	if in.Next != nil {
		next := *in.Next
		next.SlowAfter = p.limits.Slow
		in.Next = &next

		// The early evaluation gets none of the functions, so it cannot ask this process anything.
		chart := spec.Input{Files: in.Files, Helm: in.Helm, Values: in.Values, Generated: in.Generated, ForComparison: true}
		in.StartEarly = func(early spec.Early) {
			chart.Early = &early
			p.startEarly(ctx, chart)
		}
	}

	p.early.mu.Lock()
	defer p.early.mu.Unlock()
	if len(p.early.byKey) > 0 {
		in.TakeEarly = func(key string) *spec.Evaluation { return p.takeEarly(ctx, key) }
	}
	return in
}

// startEarly begins the evaluation in [spec.Input.Early], if a slot and a core are idle. The evaluation and its result
// end with the context, which is that of Terraform's request.
func (p *Pool) startEarly(ctx context.Context, in spec.Input) {
	p.early.mu.Lock()
	defer p.early.mu.Unlock()

	key := in.Early.Key
	if p.early.queued > 0 || p.early.byKey[key] != nil || !p.slots.tryAcquire() {
		return
	}
	if !p.cores.tryAcquire() {
		p.slots.release()
		return
	}

	running, stop := context.WithCancel(ctx)
	e := &earlyEvaluation{stop: stop, done: make(chan struct{})}
	p.early.byKey[key] = e
	context.AfterFunc(ctx, func() {
		p.early.mu.Lock()
		defer p.early.mu.Unlock()
		if p.early.byKey[key] == e {
			delete(p.early.byKey, key)
		}
	})

	go func() {
		defer close(e.done)
		defer p.slots.release()
		defer p.cores.release()
		defer stop()
		e.result = p.evaluateEarly(running, in)
	}()
}

// evaluateEarly returns the result of an early evaluation. After any failure, such as an exceeded limit, it returns nil.
func (p *Pool) evaluateEarly(ctx context.Context, in spec.Input) *spec.Evaluation {
	worker, err := p.idleOrNew("")
	if err != nil {
		return nil
	}
	defer p.putBack(worker)
	// No request waits for this goroutine, so a panic in it would end the whole provider.
	defer func() {
		if recover() != nil {
			worker.broken = true
		}
	}()

	out, err := worker.render(ctx, Input{Input: in}, newStopwatch(longWait, func() {}))
	// If the context has ended just as the result arrived, the process is being killed. No rendering may get it.
	worker.broken = worker.broken || ctx.Err() != nil
	if err != nil || out == nil {
		return nil
	}
	return out.Evaluation
}

// takeEarly waits for the early evaluation with a key, and returns its result. Without one, it returns nil at once.
func (p *Pool) takeEarly(ctx context.Context, key string) *spec.Evaluation {
	// From now on the evaluation is needed, so it no longer gives way to other renderings.
	p.early.mu.Lock()
	e := p.early.byKey[key]
	delete(p.early.byKey, key)
	p.early.mu.Unlock()
	if e == nil {
		return nil
	}

	defer context.AfterFunc(ctx, e.stop)()
	<-e.done
	if e.result != nil {
		p.early.used.Add(1)
	}
	return e.result
}

// acquireBeforeEarly takes a slot or a core for a rendering. If none is free, the early evaluations give up theirs.
func (p *Pool) acquireBeforeEarly(ctx context.Context, s semaphore) error {
	if ctx.Err() == nil && s.tryAcquire() {
		return nil
	}

	p.early.mu.Lock()
	p.early.queued++
	for _, e := range p.early.byKey {
		e.stop()
	}
	p.early.mu.Unlock()

	defer func() {
		p.early.mu.Lock()
		defer p.early.mu.Unlock()
		p.early.queued--
	}()
	return s.acquire(ctx)
}
