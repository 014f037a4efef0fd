//go:build unix

package acceptance

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/tfcli"
)

// attended is an apply that has a controlling terminal.
type attended struct {
	*story
	cmd      *exec.Cmd
	keyboard *os.File
	// shown is what was written to the terminal itself. screen also has the standard output.
	shown, screen *transcript
	wait          func() tfcli.Result
}

// applyInTerminal starts an apply as a user does, outside of any pipeline.
func (s *story) applyInTerminal() *attended {
	s.Helper()
	keyboard, terminal, err := pty.Open()
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() {
		terminal.Close()
		keyboard.Close()
	})
	a, user := &attended{story: s, keyboard: keyboard, shown: &transcript{}}, *s
	user.dir = s.dir.With("TF_IN_AUTOMATION=", "CI=").PreparedBy(func(cmd *exec.Cmd) {
		a.cmd, cmd.Stdin, cmd.SysProcAttr = cmd, terminal, &syscall.SysProcAttr{Setsid: true, Setctty: true}
	})
	a.screen, _, a.wait = user.background()
	go func() { _, _ = io.Copy(io.MultiWriter(a.screen, a.shown), keyboard) }() // It ends when the terminal is closed.
	return a
}

func (a *attended) pressCtrlC() error {
	_, err := a.keyboard.WriteString("\x03")
	return err
}

// terminate ends all processes of the job, as the command timeout and many pipelines do.
func (a *attended) terminate() error { return syscall.Kill(-a.cmd.Process.Pid, syscall.SIGTERM) }

// endedBy interrupts the apply, and returns its errors.
func (a *attended) endedBy(interrupt func() error) string {
	a.Helper()
	asked := time.Now()
	if err := interrupt(); err != nil {
		a.Fatal(err)
	}
	result := a.wait()
	took := time.Since(asked)
	a.Logf("the apply ended %v after the interrupt", took)
	if took > quickly || result.ExitCode != failure {
		a.Fatalf("exit code %d after %v\n%s", result.ExitCode, took, result.Stderr)
	}
	return result.Stderr
}

// A rollout that hangs says why on the terminal, and in the error after an interrupt.
func TestAccComponentSaysWhatItWaitsFor(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := newStory(t, "terminal")
	s.files(unable)
	s.component()
	// The second configuration starts first, so its line would be due first.
	quiet := s.another()
	quiet.files(strings.NewReplacer("name: settings", "name: a", "name: password", "name: b", "web", "quiet").Replace(unable))
	quiet.file("main.tf", strings.ReplaceAll(webComponent(`source = { directory = "./manifests" }`), "web", "quiet"))
	quiet.replace("provider.tf", `provider "component" {`, "provider \"component\" {\n  terminal_progress = false")
	silent := quiet.applyInTerminal()
	s.eventually("the first apply waits", func() bool { return s.exists("Deployment.apps/NAMESPACE/quiet") })

	talking := s.applyInTerminal()
	s.awaitText(talking.shown, "ImagePullBackOff (registry.example/web:9.9.9)\r\n")
	s.expectSays(talking.shown.String(), "component NAMESPACE/web: wave 1 of 2: 2 of 3 objects ready. Deployment.apps/NAMESPACE/web: pod web-")
	if shown := silent.shown.String(); shown != "" {
		t.Errorf("with terminal_progress = false, the terminal shows %q", shown)
	}

	s.expectSays(talking.endedBy(talking.pressCtrlC), "The operation was interrupted", "Pod web-", "ImagePullBackOff")
	s.expectSays(silent.endedBy(silent.terminate), "The operation was interrupted", "Pod quiet-", "ImagePullBackOff")
}
