//go:build unix

package console

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/creack/pty"
)

// roleVariable makes the test binary a program that writes a line, or a shell that starts it.
const roleVariable = "CONSOLE_TEST_ROLE"

func TestMain(m *testing.M) {
	switch os.Getenv(roleVariable) {
	case "":
		m.Run()
	case "shell":
		job := inRole("writer")
		job.Stdout, job.SysProcAttr = os.Stdout, &syscall.SysProcAttr{Setpgid: true}
		if job.Run() != nil {
			os.Exit(1)
		}
	default:
		if IsAttended(os.Getenv) {
			_, _ = fmt.Fprint(os.Stdout, WriteLine("waiting"))
		}
	}
}

func inRole(role string, env ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(env, roleVariable+"="+role, "GOCOVERDIR="+os.Getenv("GOCOVERDIR"))
	return cmd
}

func TestOnlyAUserGetsLines(t *testing.T) {
	for name, c := range map[string]struct {
		cmd           *exec.Cmd
		detached      bool
		shown, result string
	}{
		"in the foreground":     {cmd: inRole("writer"), shown: "waiting\r\n", result: "<nil>"},
		"in the background":     {cmd: inRole("shell"), result: errBackground.Error()},
		"without a terminal":    {cmd: inRole("writer"), detached: true},
		"with CI":               {cmd: inRole("writer", "CI=true")},
		"with TF_IN_AUTOMATION": {cmd: inRole("writer", "TF_IN_AUTOMATION=1")},
	} {
		t.Run(name, func(t *testing.T) {
			var result strings.Builder
			c.cmd.Stdout, c.cmd.Stderr = &result, io.Discard
			screen, err := pty.StartWithAttrs(c.cmd, nil, &syscall.SysProcAttr{Setsid: true, Setctty: !c.detached})
			if err != nil {
				t.Fatal(err)
			}
			defer screen.Close()
			shown, _ := io.ReadAll(screen) // A terminal reports the end of its program as an error.
			if err := c.cmd.Wait(); err != nil || string(shown) != c.shown || result.String() != c.result {
				t.Errorf("shown %q with result %q (%v), want %q with %q", shown, &result, err, c.shown, c.result)
			}
		})
	}
}
