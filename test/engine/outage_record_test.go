package engine_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"
)

// failedAttempts are more than the cluster client makes by itself.
const failedAttempts = 6

// interruptSaves lets the API server be away for the first attempts of each save of the record, except for some first saves.
func interruptSaves(g *faultyGate, spared int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	var mu sync.Mutex
	attempts := 0
	behind := g.behind
	g.behind = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fails := false
		if r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, "/secrets/component.c") && !r.URL.Query().Has("dryRun") {
			mu.Lock()
			attempts++
			fails = attempts > spared && (attempts-spared)%(failedAttempts+1) != 0
			mu.Unlock()
		}

		if fails {
			reset(w)
		} else {
			behind.ServeHTTP(w, r)
		}
	})
}

func TestOnlyTheFirstSaveOfTheRecordFailsAtOnce(t *testing.T) {
	t.Parallel()
	beforePrune := func(t *testing.T, spared int) *story {
		_, g, s := behindGate(t)
		s.mustApply()
		s.write(firstDocument(twoMaps))
		s.engine.Access().Outage = patience
		interruptSaves(g, spared)
		return s
	}

	t.Run("the first", func(t *testing.T) {
		t.Parallel()
		s := beforePrune(t, 0)
		_, err := s.apply()
		s.wantError(err, "The cluster cannot be reached")
		s.wantExisting(true, "ConfigMap/two")
	})
	t.Run("all later ones", func(t *testing.T) {
		t.Parallel()
		s := beforePrune(t, 1)
		s.mustApply()
		s.wantExisting(false, "ConfigMap/two")
		s.mustDestroy()
	})
}
