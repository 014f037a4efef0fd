package collector

import (
	"os"
	"os/exec"
	"runtime"
	"runtime/metrics"
	"testing"
	"time"
)

func read(name string) uint64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// withGOGC reports whether this process has started with that value. Otherwise, it runs the test in one that has.
func withGOGC(t *testing.T, value string) bool {
	t.Helper()
	if os.Getenv("GOGC") == value {
		return true
	}

	command := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	command.Env = append(os.Environ(), "GOGC="+value)
	if output, err := command.CombinedOutput(); err != nil {
		t.Errorf("%v:\n%s", err, output)
	}
	return false
}

func TestTheGrowthFollowsTheLiveHeap(t *testing.T) {
	if !withGOGC(t, "") {
		return
	}

	for _, size := range []uint64{200 << 20, 8 << 20, 60 << 20} {
		kept := make([]byte, size)
		want := size + fixedGrowth + size*percentOfLive/100
		isNear := func() bool {
			goal := read("/gc/heap/goal:bytes")
			return goal > want*9/10 && goal < want*11/10
		}

		for deadline := time.Now().Add(time.Minute); !isNear(); runtime.GC() {
			if time.Now().After(deadline) {
				t.Fatalf("with %d live bytes, the heap may grow to %d, want about %d", size, read("/gc/heap/goal:bytes"), want)
			}
		}
		runtime.KeepAlive(kept)
	}
}

func TestGOGCOverridesTheRule(t *testing.T) {
	if !withGOGC(t, "77") {
		return
	}

	runtime.GC()
	if got := read("/gc/gogc:percent"); got != 77 {
		t.Errorf("GOGC is %d, want 77", got)
	}
}
