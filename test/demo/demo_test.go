package demo_test

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// TestDemo runs the demo in an existing cluster, and checks that its excerpts show what its headings promise.
func TestDemo(t *testing.T) {
	testneed.Unix(t, "the demo is a bash script")
	kubeconfig := testcluster.Kubeconfig(t)
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute)
	defer cancel()
	demo := exec.CommandContext(ctx, "../../scripts/demo")
	demo.Env = append(os.Environ(), "KUBECONFIG_USE=1", "KUBECONFIG="+kubeconfig, "COMPONENT_NO_INSTALL=1")
	demo.Cancel = func() error { return demo.Process.Signal(syscall.SIGTERM) }
	demo.WaitDelay = time.Minute
	output, err := demo.CombinedOutput()
	if err != nil {
		t.Fatalf("%v:\n%s", err, output)
	}

	rest := string(output)
	for _, want := range []string{
		"== 2.", "3 to create, 1 to adopt", "wave 1 of 2: Job migrate", "LOG_LEVEL", "pause:3.9",
		"== 3.", "wave 1 of 2: Job migrate", "Apply complete", "pause:3.10",
		"== 4.", ".spec.replicas: 1 -> 2", "2 of 2 available", "No changes",
		"== 5.", "Destroy complete", "== Done",
	} {
		var found bool
		_, rest, found = strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, output)
		}
	}
}
