package sandbox

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

// A process of the test tries what a confined one may not do. Variables
// have their values before init.
var _ = probe(os.Getenv("SANDBOX_PROBE"))

// probe confines this process and prints what it can do all the same.
func probe(address string) bool {
	if address == "" {
		return false
	}
	output := os.Stdout
	program, _ := os.Executable()
	confine(1 << 30)
	report := func(what string, err error) {
		if err == nil {
			_, _ = fmt.Fprintln(output, what)
		}
	}
	resp, err := http.Get("http://" + address) // as a library does that thinks of nothing
	if err == nil {
		_ = resp.Body.Close()
	}
	report("sends requests", err)
	_, err = net.DefaultResolver.LookupHost(context.Background(), "example.org")
	report("looks hosts up", err)
	report("starts programs by their names", exec.Command("git").Start())
	if len(os.Environ()) > 0 {
		report("has an environment", nil)
	}
	if runtime.GOOS == "linux" {
		_, err = net.Dial("tcp", address)
		report("connects", err)
		_, err = os.ReadFile(program)
		report("reads files", err)
		report("writes files", os.WriteFile(os.TempDir()+"/sandbox-probe", nil, 0o600))
		report("starts programs", exec.Command(program).Start())
	}
	_, _ = fmt.Fprintln(output, "done")
	os.Exit(0)
	return true
}

// TestConfined: whatever a library tries, the process gets no file, no connection and
// no program.
func TestConfined(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), program)
	command.Env = append(os.Environ(), "SANDBOX_PROBE="+strings.TrimPrefix(server.URL, "http://"))
	said, err := command.CombinedOutput()
	if err != nil || string(said) != "done\n" {
		t.Errorf("the process %s%v", said, err)
	}
}
