package sandbox

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

func TestIdleProcessesReturnTheirGarbage(t *testing.T) {
	t.Parallel()
	const garbage = 64 << 20
	pool := sized(t, 1, 1)
	in := input(t, map[string]string{
		"Chart.yaml":       "apiVersion: v2\nname: c\nversion: 1.0.0\n",
		"templates/a.yaml": configMap("a") + fmt.Sprintf(`{{ $x := repeat %d "x" }}{{ $_ := lookup "v1" "Pod" "ns" "a" }}# {{ len $x }}`, garbage),
	})
	pool.warm()
	statm := fmt.Sprintf("/proc/%d/statm", pool.idle[0].command.Process.Pid)
	own := func() int {
		var size, resident, shared int
		text, err := os.ReadFile(statm)
		if err == nil {
			_, err = fmt.Sscan(string(text), &size, &resident, &shared)
		}
		if err != nil {
			t.Error(err)
		}
		return (resident - shared) * os.Getpagesize()
	}
	var during int
	in.Lookup = func(lookup.Query) (map[string]any, error) { during = own(); return nil, nil }
	renderAll(t, pool, 1, in)
	eventually(t, func() error {
		if now := own(); now > during-garbage/2 {
			return fmt.Errorf("the process has %s, and had %s during the rendering", formatSize(int64(now)), formatSize(int64(during)))
		}
		return nil
	})
}

func TestACrashIsReportedWithoutItsStacks(t *testing.T) {
	t.Parallel()
	pool := sized(t, 1, 1)
	pool.warm()
	worker := pool.idle[0]
	in := input(t, map[string]string{
		"Chart.yaml":       "apiVersion: v2\nname: c\nversion: 1.0.0\n",
		"templates/a.yaml": configMap("a") + `{{ $_ := lookup "v1" "Pod" "ns" "a" }}`,
	})
	in.Lookup = func(lookup.Query) (map[string]any, error) {
		// Go's runtime answers this signal like a fatal error: it prints all stacks, and exits.
		err := worker.command.Process.Signal(syscall.SIGQUIT)
		<-worker.ended
		return nil, err
	}

	_, err := pool.Render(t.Context(), in)
	if err == nil || !strings.Contains(err.Error(), "ended unexpectedly") || strings.Contains(err.Error(), "goroutine") {
		t.Errorf("the error is %v", err)
	}
	if printed := worker.stderr.String(); !strings.HasPrefix(printed, "SIGQUIT") || len(printed) > 4096 {
		t.Errorf("want only the beginning of the output, got:\n%s", printed)
	}
	renderAll(t, pool, 1, input(t, map[string]string{"a.yaml": configMap("a")}))
}
