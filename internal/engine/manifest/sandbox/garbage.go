package sandbox

import (
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	// usualPercent is the growth of the heap between two collections. Go's default is 100.
	usualPercent = 200
	// manyCollections is more than the rendering of an ordinary chart causes.
	manyCollections = 5
	// roomyHeap is the size in bytes to which the heap may grow after that many.
	roomyHeap = 64 << 20
)

// gcPercent returns the setting of the garbage collector, given the collections of a rendering and its live heap.
//
// Templates that pass data to each other as YAML keep a few MB, and allocate hundreds. With the usual setting, the
// collector would take a tenth of their time, and an early evaluation leaves it no idle core.
func gcPercent(collections, live uint64) int {
	if collections < manyCollections {
		return usualPercent
	}
	// Go's smallest heap is 4 MiB for each 100 percent, so a tiny heap must not raise the setting further.
	return max(usualPercent, int(100*roomyHeap/max(live, 4<<20))-100)
}

// paceCollector keeps the garbage collector at [gcPercent] for one rendering, until stop is called.
func paceCollector() (stop func()) {
	before, _ := readHeap()
	done := make(chan struct{})
	percent := usualPercent
	set := func(wanted int) {
		// Each call of SetGCPercent pauses all goroutines.
		if wanted != percent {
			percent = wanted
			debug.SetGCPercent(wanted)
		}
	}

	go func() {
		ticker := time.NewTicker(memoryCheckInterval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				collections, live := readHeap()
				set(gcPercent(collections-before, live))
			}
		}
	}()

	return func() {
		done <- struct{}{}
		set(usualPercent)
	}
}

// readHeap returns the number of collections in this process, and the bytes that the last one has kept.
func readHeap() (collections, live uint64) {
	samples := []metrics.Sample{{Name: "/gc/cycles/total:gc-cycles"}, {Name: "/gc/heap/live:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64(), samples[1].Value.Uint64()
}
