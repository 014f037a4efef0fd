package acceptance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// The plans of pull requests and the deployments share one state. Its lock is Terraform's, so no component is needed.
func TestAccPipelineWaitsForTheLockOfTheState(t *testing.T) {
	const waiting = "Acquiring state lock"
	s := newStory(t, "busy")
	testneed.Program(t, "openssl")
	s.file(".terraform.lock.hcl", "")
	s.succeeds(os.MkdirAll(filepath.Join(s.path, ".terraform", "providers"), 0o755))
	s.file("main.tf", `resource "terraform_data" "it" { input = "first" }`)

	// A plan waits, and its report is the usual one.
	answer := s.holdStateLock()
	_, wait := s.startCommand(s.scriptJob(planScript))
	s.eventually("the plan waits", func() bool { return strings.Contains(string(contentOf(s.path, "plan.log")), waiting) })
	answer("no")
	if result := wait(); result.ExitCode != 0 {
		t.Fatalf("the plan has failed: %+v", result)
	}
	s.expectOmits(string(contentOf(s.path, "report.md")), "lock")
	s.script(0, sealScript)

	// An approved deployment waits for a run that changes nothing.
	answer = s.holdStateLock()
	said, wait := s.startCommand(s.scriptJob(applyScript))
	s.awaitText(said, waiting)
	answer("no")
	s.expectSays(wait().Stdout, "Apply complete! Resources: 1 added")

	// If the other run changes the state, the plan is stale.
	s.replace("main.tf", "first", "second")
	s.report(0)
	s.script(0, sealScript)
	s.replace("main.tf", "second", "third")
	answer = s.holdStateLock()
	said, wait = s.startCommand(s.scriptJob(applyScript))
	s.awaitText(said, waiting)
	answer("yes")
	s.expectSays(wait().Stderr, "Saved plan is stale")
	s.expectOmits(string(contentOf(s.path, "terraform.tfstate")), "second")
}

// holdStateLock starts an apply that asks for its approval. The returned function answers, and waits for its end.
func (s *story) holdStateLock() (answer func(string)) {
	s.Helper()
	input, keyboard, err := os.Pipe()
	s.succeeds(err)

	asking := s.dir.ObservedBy(nil).PreparedBy(func(cmd *exec.Cmd) { cmd.Stdin = input })
	said, wait := s.startCommand(asking, "apply", "-no-color", "-input=true")
	// This cleanup runs before that of startCommand, which would wait for the answer.
	s.Cleanup(func() {
		s.succeeds(keyboard.Close())
		s.succeeds(input.Close())
	})
	s.awaitText(said, "Enter a value")

	return func(text string) {
		s.Helper()
		_, err := keyboard.WriteString(text + "\n")
		s.succeeds(err)
		wait()
	}
}

// startCommand runs a command in the background. wait returns its result.
func (s *story) startCommand(dir *tfcli.Dir, args ...string) (said *transcript, wait func() tfcli.Result) {
	said = &transcript{}
	wait = sync.OnceValue(func() tfcli.Result {
		result, err := dir.Telling(said).Run(s.ctx, args...)
		if err != nil {
			result.Stderr += err.Error()
		}
		return result
	})
	go wait()
	s.Cleanup(func() { wait() })
	return said, wait
}
