package sandbox

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
)

func TestOnlyASmallHeapWithManyCollectionsGetsMoreRoom(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		collections, liveMiB uint64
		want                 int
	}{
		"an ordinary chart":        {collections: 4, liveMiB: 8, want: 200},
		"a slow chart":             {collections: 5, liveMiB: 8, want: 700},
		"a slow chart that grows":  {collections: 40, liveMiB: 16, want: 300},
		"a large chart":            {collections: 40, liveMiB: 22, want: 200},
		"a chart near the limit":   {collections: 40, liveMiB: 1800, want: 200},
		"a heap below Go's lowest": {collections: 40, liveMiB: 0, want: 1500},
	} {
		if got := gcPercent(test.collections, test.liveMiB<<20); got != test.want {
			t.Errorf("%s: the setting is %d, want %d", name, got, test.want)
		}
	}
}

// The test is not parallel, because the collector belongs to the whole process.
func TestTheCollectorIsOnlyRelaxedDuringARendering(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(usualPercent))
	setting := func() uint64 {
		samples := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(samples)
		return samples[0].Value.Uint64()
	}

	stop := paceCollector()
	eventually(t, func() error {
		runtime.GC()
		if _, live := readHeap(); setting() == usualPercent {
			return fmt.Errorf("the setting has not changed, with a heap of %d bytes", live)
		}
		return nil
	})

	stop()
	if got := setting(); got != usualPercent {
		t.Errorf("after the rendering, the setting is %d", got)
	}
}
