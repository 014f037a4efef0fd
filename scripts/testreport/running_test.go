package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Each event takes a second. The result has the working tests, and the second at which their time began.
func TestWorking(t *testing.T) {
	for name, c := range map[string]struct{ events, want string }{
		"the oldest test comes first":                  {"run B, run A", "B@0 A@1"},
		"output gives a test no more time":             {"run A, output A", "A@0"},
		"waiting for a slot does not count":            {"run A, pause A, run B, pause B, cont A", "A@4"},
		"a parent waits for its subtest":               {"run A, run A/x/y", "A/x/y@1"},
		"a parent gets new time after a subtest":       {"run A, run A/x, pass A/x", "A@2"},
		"a parent of parallel tests waits for a slot":  {"run B, run A, run A/x, pause A/x, cont A/x, pass A/x", "B@0"},
		"such a parent counts once nothing else works": {"run B, run A, run A/x, pause A/x, pass B", "A@4"},
		"the tests of a crashed package have ended":    {"run A, fail", ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRunning()
			for second, text := range strings.Split(c.events, ", ") {
				action, test, _ := strings.Cut(text, " ")
				r.add(event{Action: action, Package: "p", Test: test}, time.Unix(int64(second), 0))
			}
			var got []string
			for _, test := range r.working() {
				got = append(got, fmt.Sprintf("%s@%d", test.name, test.since.Unix()))
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("got %v, want %s", got, c.want)
			}
		})
	}
}

func TestBlockedTestEndsTheRun(t *testing.T) {
	testneed.Unix(t, "signals")
	testneed.Program(t, "ps")
	folder := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":          "module blocked\n",
		"blocked_test.go": "package blocked\nimport \"testing\"\nfunc TestForEver(t *testing.T) { select {} }\n",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const script = `go build -o "$0/testreport" . && cd "$0" && go test -json -vet=off -timeout 5m . | ./testreport -suite s -deadline 2s`
	out, err := exec.CommandContext(t.Context(), "sh", "-c", script, folder).CombinedOutput()
	if exit := new(exec.ExitError); !errors.As(err, &exit) || exit.ExitCode() != exitBlocked {
		t.Errorf("got %v, want exit status %d", err, exitBlocked)
	}
	for _, want := range []string{"blocked TestForEver has not ended within 2s", "SIGQUIT", "blocked_test.go:3", "1 failed"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the report lacks %q:\n%s", want, out)
		}
	}
}
