//go:build linux || darwin || windows

package hint

import (
	"encoding/json"
	"log"
	"math"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// roleVariable lets the program of the tests play Terraform, or a provider that Terraform starts.
const roleVariable = "HINT_TEST_ROLE"

// sight is what a provider knows about its parent.
type sight struct {
	Arguments             []string
	Destroying, SavedPlan bool
	Run                   string
}

func TestMain(m *testing.M) {
	switch os.Getenv(roleVariable) {
	case "terraform":
		for range 2 {
			_, _ = os.Stdout.WriteString(play("provider"))
		}
	case "provider":
		_ = json.NewEncoder(os.Stdout).Encode(sight{commandLine()[1:], IsDestroying(), IsApplyingSavedPlan(), thisRun()})
	default:
		m.Run()
	}
}

// play starts this program in a role, and returns its output.
func play(role string, arguments ...string) string {
	command := exec.Command(os.Args[0], arguments...)
	command.Env, command.Stderr = append(os.Environ(), roleVariable+"="+role), os.Stderr
	said, err := command.Output()
	if err != nil {
		log.Fatalf("%s: %v", role, err)
	}
	return string(said)
}

func TestProvidersKnowTheirRun(t *testing.T) {
	t.Parallel()
	runs := map[string]bool{}
	for name, want := range map[string]sight{
		"a destroy":           {Arguments: []string{`-chdir=C:\My Files\`, "destroy"}, Destroying: true},
		"a saved plan":        {Arguments: []string{"apply", "plän 1"}, SavedPlan: true},
		"quotes and blanks":   {Arguments: []string{"plan", "-var", `note="a -destroy b"`, "", "-no-color"}},
		"a long command line": {Arguments: []string{"plan", "-var=a=" + strings.Repeat("x", 30000), "-destroy"}, Destroying: true},
	} {
		first, second, _ := strings.Cut(strings.TrimSpace(play("terraform", want.Arguments...)), "\n")
		var got sight
		if err := json.Unmarshal([]byte(first), &got); err != nil || first != second {
			t.Fatalf("%s: two providers of one run see %s and %s (%v)", name, first, second, err)
		}
		if runs[got.Run] || strings.HasSuffix(got.Run, "-0") {
			t.Errorf("%s: the run %s is an earlier one, or has no start time", name, got.Run)
		}
		runs[got.Run], want.Run = true, got.Run
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestAnUnreadableProcessIsUnknown(t *testing.T) {
	t.Parallel()
	if got := readProcess(math.MaxInt32); got.arguments != nil || got.started != 0 {
		t.Errorf("got %+v", got)
	}
}

func TestDecodeProcargs(t *testing.T) {
	t.Parallel()
	// A bar stands for a zero byte.
	for name, c := range map[string]struct {
		block string
		want  []string
	}{
		"the environment is left out": {"\x02|||/bin/tofu|||||||tofu|plan|TOKEN=secret|", []string{"tofu", "plan"}},
		"a path needs no padding":     {"\x01|||/b/tofu|tofu|", []string{"tofu"}},
		"an argument can be empty":    {"\x03|||/b/tofu|tofu||plan|A=b|", []string{"tofu", "", "plan"}},
		"an argument is cut off":      {"\x02|||/b/tofu|tofu|-destroy", nil},
		"the number is too large":     {"\xff\xff\xff\xff/b/tofu|tofu|", nil},
		"the number is cut off":       {"\x02|", nil},
	} {
		if diff := cmp.Diff(c.want, decodeProcargs([]byte(strings.ReplaceAll(c.block, "|", "\x00")))); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}
