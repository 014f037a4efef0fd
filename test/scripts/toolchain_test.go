package scripts_test

import (
	"go/version"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The installed Go is the one that runs the tests, and each go.mod is written for an older or a newer one.
const (
	olderGo = "go 1.21.0\ntoolchain go1.21.7"
	newerGo = "go 1.999.0\ntoolchain go1.999.7"
)

func TestWhichGoTheScriptsUse(t *testing.T) {
	installed := runtime.Version()
	minor := strings.TrimPrefix(version.Lang(installed), "go")

	for name, test := range map[string]struct {
		goMod string
		settings
		want string
	}{
		"a newer Go gives way":                   {olderGo, settings{}, "go1.21.7"},
		"an older Go gives way":                  {newerGo, settings{}, "go1.999.7"},
		"go.mod has no toolchain":                {"go 1.21.7", settings{}, "go1.21.7"},
		"a later patch is used as it is":         {"go " + minor + "\ntoolchain go" + minor + ".0", settings{}, installed},
		"the user forbids other toolchains":      {olderGo, settings{variable: "local"}, installed},
		"the user names a toolchain":             {olderGo, settings{variable: "go1.22.3"}, "go1.22.3"},
		"the user has saved a toolchain":         {olderGo, settings{saved: "go1.22.3"}, "go1.22.3"},
		"a saved setting names no version of Go": {olderGo, settings{saved: "local"}, "go1.21.7"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := goOfScripts(t, test.goMod, test.settings, "go1.21.7", "go1.22.3", "go1.999.7")
			if err != nil || got != test.want {
				t.Errorf("got %s (%v), want %s", got, err, test.want)
			}
		})
	}
}

func TestScriptsExplainAToolchainThatCannotBeDownloaded(t *testing.T) {
	minor := version.Lang(runtime.Version())
	for name, test := range map[string]struct{ goMod, toolchain string }{
		"the installed Go is newer":            {olderGo, "go1.21.7"},
		"the installed Go is older":            {newerGo, "go1.999.7"},
		"the installed Go is an earlier patch": {"go 1.21.0\ntoolchain " + minor + ".999", minor + ".999"},
	} {
		t.Run(name, func(t *testing.T) {
			said, err := goOfScripts(t, test.goMod, settings{})
			cause := "This commit is built with " + test.toolchain + ", but this machine has " + runtime.Version()
			if err == nil || !strings.Contains(said, cause) || !strings.HasSuffix(said, "which restarts pods.") {
				t.Errorf("the script does not end with its advice (%v):\n%s", err, said)
			}
		})
	}
}

// settings are the values of GOTOOLCHAIN in the environment, and in the file of "go env -w".
type settings struct{ variable, saved string }

// goOfScripts returns the version of Go that a script gets, or else its messages. The go command cannot download, but
// finds a stand-in for each of the given toolchains on the PATH.
func goOfScripts(t *testing.T, goMod string, s settings, toolchains ...string) (string, error) {
	t.Helper()
	testneed.Unix(t, "the scripts need bash")
	folder := t.TempDir()
	write(t, folder+"/scripts/lib.sh", read(t, root+"/scripts/lib.sh"))
	write(t, folder+"/go.mod", "module example.org/it\n\n"+goMod+"\n")
	if s.saved == "" {
		s.saved = "auto"
	}
	write(t, folder+"/config/env", "GOTOOLCHAIN="+s.saved+"\n")
	for _, name := range toolchains {
		write(t, folder+"/path/"+name, "#!/bin/sh\necho "+name+"\n")
	}

	cmd := exec.CommandContext(t.Context(), "bash", "-c", "source scripts/lib.sh; go env GOVERSION")
	cmd.Dir = folder
	cmd.Env = append(os.Environ(),
		"PATH="+folder+"/path:"+os.Getenv("PATH"),
		"GOENV="+folder+"/config/env",
		"GOMODCACHE="+folder+"/modules",
		"GOPROXY=off",
		"GOTOOLCHAIN="+s.variable,
	)
	said, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(said)), err
}
