package sandbox

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

func TestProcessesFitTheMachine(t *testing.T) {
	for name, test := range map[string]struct {
		machine          machine
		processes, cores int
	}{
		"a large machine gets the maximum":         {machine{cores: 64, memory: 256 << 30}, 4, 4},
		"only as many compute as there are cores":  {machine{cores: 2, memory: 8 << 30}, 4, 2},
		"little memory counts more than the cores": {machine{cores: 64, memory: 1 << 30}, 2, 2},
		"the smallest container gets one":          {machine{cores: 1, memory: 128 << 20}, 1, 1},
		"unknown memory is no limit":               {machine{cores: 3}, 4, 3},
	} {
		if got := defaultLimits.fitTo(test.machine); got.Processes != test.processes || got.Cores != test.cores {
			t.Errorf("%s: %d processes on %d cores, want %d on %d", name, got.Processes, got.Cores, test.processes, test.cores)
		}
	}
}

// sized returns a pool with other numbers of processes and cores.
func sized(t *testing.T, processes, cores int) *Pool {
	limits := defaultLimits
	limits.Processes, limits.Cores, limits.Idle = processes, cores, time.Hour
	return testPool(t, limits)
}

// asking returns an input whose rendering calls a function once.
func asking(t *testing.T, called func()) Input {
	in := input(t, map[string]string{".component-config.yaml": "", "a.yaml": configMap("a") + `{{ $_ := lookup "v1" "Pod" "ns" "a" }}`})
	in.Lookup = func(lookup.Query) (map[string]any, error) { called(); return nil, nil }
	return in
}

// renderAll renders inputs at the same time, and returns the number of processes that this has started.
func renderAll(t *testing.T, pool *Pool, count int, in Input) int {
	t.Helper()
	var group errgroup.Group
	for range count {
		group.Go(func() error { _, err := pool.Render(t.Context(), in); return err })
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
	return idleIn(pool)
}

func idleIn(pool *Pool) int {
	pool.mu.Lock()
	defer pool.mu.Unlock()
	return len(pool.idle)
}

func eventually(t *testing.T, check func() error) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for ticks := time.Tick(10 * time.Millisecond); ; <-ticks {
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

func TestOneCoreStartsOneProcess(t *testing.T) {
	t.Parallel()
	pool := sized(t, 4, 1)
	pool.warm()
	pool.warm()
	if got := renderAll(t, pool, 10, input(t, map[string]string{"a.yaml": configMap("a")})); got != 1 {
		t.Errorf("%d processes have started", got)
	}
}

func TestWaitingRenderingsGiveUpTheirCore(t *testing.T) {
	t.Parallel()
	var waiting sync.WaitGroup
	waiting.Add(2)
	if got := renderAll(t, sized(t, 4, 1), 2, asking(t, func() { waiting.Done(); waiting.Wait() })); got != 2 {
		t.Errorf("%d processes have started, want 2", got)
	}
}

func TestWaitingRenderingsKeepTheirMemory(t *testing.T) {
	t.Parallel()
	pool := sized(t, 1, 1)
	untilCoreIsFree := func() {
		if pool.cores.acquire(t.Context()) == nil {
			pool.cores.release()
		}
	}
	if got := renderAll(t, pool, 2, asking(t, untilCoreIsFree)); got != 1 {
		t.Errorf("%d processes have started", got)
	}
}

func TestCancelInTheQueue(t *testing.T) {
	t.Parallel()
	pool, in := sized(t, 1, 1), input(t, map[string]string{"a.yaml": configMap("a")})
	for _, taken := range []semaphore{pool.slots, pool.cores} {
		taken <- struct{}{}
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
		if _, err := pool.Render(ctx, in); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the error is %v", err)
		}
		cancel()
		taken.release()
	}
	renderAll(t, pool, 1, in)
}

func TestIdleProcessesEnd(t *testing.T) {
	t.Parallel()
	limits := defaultLimits
	limits.Idle = time.Millisecond
	pool := testPool(t, limits)
	worker, err := startProcess(limits)
	if err != nil {
		t.Fatal(err)
	}
	pool.putBack(worker)
	eventually(t, func() error {
		if worker.alive() || idleIn(pool) > 0 {
			return fmt.Errorf("the process still runs after %s", limits.Idle)
		}
		return nil
	})
	renderAll(t, pool, 1, input(t, map[string]string{"a.yaml": configMap("a")}))
}

func TestAReleaseReturnsToItsProcess(t *testing.T) {
	pool := sized(t, 2, 2)
	in := asking(t, func() {})
	renderAll(t, pool, 1, in)
	own := pool.idle[0].process
	later, err := startProcess(pool.limits)
	if err != nil {
		t.Fatal(err)
	}
	pool.putBack(later)
	renderAll(t, pool, 1, in)
	if pool.idle[1].process != own {
		t.Error("another process has rendered the release")
	}
}
