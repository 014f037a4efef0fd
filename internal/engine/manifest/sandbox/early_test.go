package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

const endlessLoop = "{{ range until 100000 }}{{ range until 100000 }}{{ end }}{{ end }}"

// eager returns a pool for which every chart is slow.
func eager(t *testing.T, processes, cores int) *Pool {
	pool := sized(t, processes, cores)
	pool.limits.Slow = 0
	return pool
}

// revisions returns a chart that prints its revision. In revision 2, it evaluates a further template first.
func revisions(t *testing.T, inSecond string) Input {
	return input(t, map[string]string{
		"Chart.yaml":          "apiVersion: v2\nname: c\nversion: 1.0.0\n",
		"templates/NOTES.txt": "{{ if eq .Release.Revision 2 }}" + inSecond + "{{ end }}{{ .Release.Revision }}",
	})
}

// announceSecond renders revision 1, and returns the early evaluation of revision 2; nil if none has started.
func announceSecond(ctx context.Context, t *testing.T, pool *Pool, in Input) *earlyEvaluation {
	t.Helper()
	in.Next = &spec.Next{Revision: 2, IsInstall: true}
	if out, err := pool.Render(ctx, in); err != nil || out.ChartInfo.Notes != "1" {
		t.Fatalf("revision 1 gives %v, %v", out, err)
	}

	pool.early.mu.Lock()
	defer pool.early.mu.Unlock()
	for _, e := range pool.early.byKey {
		t.Cleanup(func() { <-e.done })
		return e
	}
	return nil
}

func wantRevision(t *testing.T, pool *Pool, in Input, revision int) {
	t.Helper()
	in.Release.Revision = revision
	if out, err := pool.Render(t.Context(), in); err != nil || out.ChartInfo.Notes != fmt.Sprint(revision) {
		t.Fatalf("revision %d gives %v, %v", revision, out, err)
	}
}

func isRunning(e *earlyEvaluation) bool {
	select {
	case <-e.done:
		return false
	default:
		return true
	}
}

func TestAnEarlyEvaluationOnlyTakesAnIdleCore(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		processes, cores, others int
		used                     int64
	}{
		"a core is idle":                   {processes: 2, cores: 2, used: 1},
		"another rendering occupies it":    {processes: 4, cores: 2, others: 1},
		"there is only one core":           {processes: 4, cores: 1},
		"the memory only fits one process": {processes: 1, cores: 2},
	} {
		pool := eager(t, test.processes, test.cores)
		for range test.others {
			pool.cores <- struct{}{}
		}
		in := revisions(t, "")
		started := announceSecond(t.Context(), t, pool, in) != nil
		wantRevision(t, pool, in, 2)
		if used := pool.early.used.Load(); used != test.used || started != (used > 0) {
			t.Errorf("%s: started is %v, and %d were used", name, started, used)
		}
		if len(pool.slots) != 0 || len(pool.cores) != test.others {
			t.Errorf("%s: %d slots and %d cores are still taken", name, len(pool.slots), len(pool.cores))
		}
	}
}

func TestANeedlessEarlyEvaluationEndsWithItsRequest(t *testing.T) {
	t.Parallel()
	pool := eager(t, 2, 2)
	in := revisions(t, endlessLoop)
	request, end := context.WithCancel(t.Context())
	defer end()
	e := announceSecond(request, t, pool, in)

	wantRevision(t, pool, in, 3)
	if !isRunning(e) {
		t.Error("a rendering has waited for the evaluation of another revision")
	}

	end()
	eventually(t, func() error {
		pool.early.mu.Lock()
		defer pool.early.mu.Unlock()
		if isRunning(e) || len(pool.early.byKey) > 0 {
			return errors.New("the evaluation outlasts its request")
		}
		return nil
	})
}

func TestAnEarlyEvaluationGivesWay(t *testing.T) {
	t.Parallel()
	for name, of := range map[string]func(*Pool) semaphore{
		"a rendering needs its core": func(pool *Pool) semaphore { return pool.cores },
		"a rendering needs its slot": func(pool *Pool) semaphore { return pool.slots },
	} {
		t.Run(name, func(t *testing.T) {
			pool := eager(t, 2, 2)
			in := revisions(t, endlessLoop)
			e := announceSecond(t.Context(), t, pool, in)

			of(pool) <- struct{}{}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			if _, err := pool.Render(ctx, in); err != nil {
				t.Fatal(err)
			}
			<-e.done
			if e.result != nil {
				t.Errorf("the result is %v", e.result)
			}
		})
	}
}

// In each case, revision 1 fits the limits, and the early evaluation of revision 2 does not.
func TestAnEarlyEvaluationHasItsOwnLimits(t *testing.T) {
	t.Parallel()
	const allocates = `{{ $all := list }}{{ range until 100000 }}{{ $all = append $all (repeat 10000000 "x") }}{{ end }}`
	for name, test := range map[string]struct {
		inSecond string
		time     time.Duration
	}{
		"it allocates without end": {allocates, defaultLimits.Time},
		"it never ends":            {endlessLoop, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			pool := eager(t, 2, 2)
			pool.limits.Memory = 256 << 20
			// Only the second process gets the short time, because a busy machine needs long to start the first.
			pool.warm()
			pool.limits.Time = test.time
			in := revisions(t, test.inSecond)

			e := announceSecond(t.Context(), t, pool, in)
			<-e.done
			if e.result != nil {
				t.Errorf("the result is %v", e.result)
			}
			wantRevision(t, pool, in, 3)
		})
	}
}

func TestARenderingRepeatsAnEarlyEvaluationThatHasFailed(t *testing.T) {
	t.Parallel()
	pool := eager(t, 2, 2)
	in := revisions(t, `{{ $_ := lookup "v1" "Secret" "a" "b" }}`)
	lookups := 0
	in.Lookup = func(lookup.Query) (map[string]any, error) { lookups++; return nil, nil }

	<-announceSecond(t.Context(), t, pool, in).done
	if lookups != 0 {
		t.Error("the early evaluation has made a lookup")
	}
	wantRevision(t, pool, in, 2)
	if used := pool.early.used.Load(); lookups != 1 || used != 0 {
		t.Errorf("revision 2 has made %d lookups, and used %d early results", lookups, used)
	}
}

type panickingFiles struct{}

func (panickingFiles) Open(string) (fs.File, error) { panic("a bug") }

func TestAPanicInAnEarlyEvaluationIsDropped(t *testing.T) {
	t.Parallel()
	pool := eager(t, 2, 2)
	in := spec.Input{Files: spec.Files{FS: panickingFiles{}}}

	if result := pool.evaluateEarly(t.Context(), in); result != nil {
		t.Errorf("the result is %v", result)
	}
	if len(pool.idle) > 0 {
		t.Error("the process is kept, although it lacks the files that count as sent")
	}
	wantRevision(t, pool, revisions(t, ""), 1)
}
