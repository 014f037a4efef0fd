package session

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestLoadOrMakeWaitsForTheFirstBuild(t *testing.T) {
	for name, test := range map[string]struct {
		first error
		want  string
	}{
		"callers share its value":        {nil, "first"},
		"callers do not share its error": {errors.New("interrupted"), "later"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var m Map[int, string]
				var callers sync.WaitGroup
				var builds atomic.Int32
				answer := make(chan error)
				callers.Go(func() { _, _ = m.LoadOrMake(1, func() (string, error) { return "first", <-answer }) })
				synctest.Wait()
				for range 3 {
					callers.Go(func() {
						got, err := m.LoadOrMake(1, func() (string, error) { builds.Add(1); return "later", nil })
						if got != test.want || err != nil {
							t.Errorf("got %q and %v, want %q", got, err, test.want)
						}
					})
				}
				synctest.Wait()
				if builds.Load() > 0 {
					t.Errorf("%d builds ran beside the first one", builds.Load())
				}
				answer <- test.first
				callers.Wait()
			})
		})
	}
}
