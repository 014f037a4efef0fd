//go:build linux && (amd64 || arm64)

package sandbox

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestOnlyAPortableBuildDoesWithoutLinux(t *testing.T) {
	t.Parallel()
	pool := sized(t, 1, 1)
	renderAll(t, pool, 1, input(t, map[string]string{"a.yaml": configMap("a")}))
	restrictions := func(id int) []string {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", id))
		if err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`(?m)^(Seccomp|NoNewPrivs).*`).FindAllString(string(status), -1)
	}
	command, want := pool.idle[0].command, !testneed.IsPortable()
	// In a container, the test itself has a filter.
	if restricted := !slices.Equal(restrictions(os.Getpid()), restrictions(command.Process.Pid)); restricted != want {
		t.Errorf("the process has restricted itself: %v, want %v", restricted, want)
	}
	if strings.HasPrefix(command.Path, "/proc/") != want {
		t.Errorf("the process was started as %s", command.Path)
	}
}
