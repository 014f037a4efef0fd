// Package renovate_test checks the preset in examples/renovate.
package renovate_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const preset = "../../examples/renovate/preset.json"

// Hosted Renovate only accepts the syntax of RE2, which is that of Go.
func TestPresetIsRE2(t *testing.T) {
	var content struct {
		CustomManagers []struct{ MatchStrings []string }
	}
	readJSON(t, preset, &content)
	if len(content.CustomManagers) == 0 {
		t.Fatal("the preset has no managers")
	}
	for _, manager := range content.CustomManagers {
		for _, expression := range manager.MatchStrings {
			if _, err := regexp.Compile(expression); err != nil {
				t.Error(err)
			}
		}
	}
}

// configuration has a chart for each way to write one. HOST is the repository.
const configuration = `
resource "component" "line" {
  source = { helm_chart = { repository = "http://HOST", name = "line", version = "1.0.0" } }
}

resource "component" "block" {
  name = "not-the-chart"
  source = {
    helm_chart = {
      version = "1.0.0" # any order
      verify  = { keyring = file("${path.module}/keys.asc") }
      name    = "block"
      # name    = "line"
      # version = "0.1.0"
      repository = "http://HOST"
    }
  }
}

resource "component" "range" {
  source = { helm_chart = { repository = "http://HOST", name = "range", version = "~1.0" } }
}

resource "component" "registry" {
  source = { helm_chart = { repository = "oci://HOST/charts/", name = "registry", version = "1.0.0" } }
}

resource "component" "reference" {
  source = { helm_chart = { name = "oci://HOST/charts/reference", version = "1.0.0" } }
}

resource "component" "ignored" {
  for_each = {
    variable = { helm_chart = { repository = "http://HOST", name = "line", version = var.chart_version } }
    template = { helm_chart = { repository = "http://HOST", name = "line", version = "1.${var.minor}.0" } }
    latest   = { helm_chart = { repository = "http://HOST", name = "line" } }
    local    = { helm_chart = { repository = "http://HOST", name = "./chart", version = "1.0.0" } }
  }
  source = each.value
}
`

// repository serves the preset, and the versions 1.0.0 and 1.1.0 of all charts. It is also Renovate's proxy, and
// refuses requests for other hosts.
func repository(t *testing.T) *httptest.Server {
	t.Helper()
	return httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodConnect || r.URL.IsAbs():
			t.Errorf("Renovate tries to contact %s", r.Host)
			w.WriteHeader(http.StatusForbidden)
		case r.URL.Path == "/preset.json":
			http.ServeFile(w, r, preset)
		case r.URL.Path == "/index.yaml":
			_, _ = fmt.Fprintln(w, "apiVersion: v1\nentries:")
			for _, name := range []string{"line", "block", "range"} {
				_, _ = fmt.Fprintf(w, "  %s: [{version: 1.1.0, urls: [new.tgz]}, {version: 1.0.0, urls: [old.tgz]}]\n", name)
			}
		case r.URL.Path == "/v2/":
		case regexp.MustCompile(`^/v2/charts/(registry|reference)/tags/list$`).MatchString(r.URL.Path):
			_, _ = fmt.Fprint(w, `{"tags": ["1.0.0", "1.1.0"]}`)
		default:
			http.NotFound(w, r)
		}
	}))
}

// In its local mode, Renovate finds the updates, but edits no file.
func TestRenovateFindsUpdates(t *testing.T) {
	if !testneed.IsLong() {
		t.Skip("installs Renovate: set COMPONENT_TEST_LONG, or run make test-long")
	}
	var problem bytes.Buffer
	install := exec.CommandContext(t.Context(), "../../scripts/renovate")
	install.Stderr = &problem
	paths, err := install.Output()
	if err != nil {
		testneed.Missing(t, "needs Renovate: "+problem.String())
	}
	node, renovate, _ := strings.Cut(strings.TrimSpace(string(paths)), "\n")

	server, folder, home := repository(t), t.TempDir(), t.TempDir()
	defer server.Close()
	host, report := server.Listener.Addr().String(), filepath.Join(home, "report.json")
	for name, content := range map[string]string{
		"main.tf": configuration,
		"renovate.json": `{"extends": ["http://HOST/preset.json"], "enabledManagers": ["custom.regex"], "pinDigests": true,
			"fetchChangeLogs": "off"}`,
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(strings.ReplaceAll(content, "HOST", host)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), node, renovate, "--platform=local", "--report-type=file", "--report-path="+report,
		`--host-rules=[{"matchHost": "127.0.0.1", "insecureRegistry": true}]`)
	cmd.Dir, cmd.Env = folder, []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + home, "RENOVATE_BASE_DIR=" + home, "RENOVATE_X_IGNORE_RE2=true",
		"HTTP_PROXY=" + server.URL, "HTTPS_PROXY=" + server.URL, "NO_PROXY=" + host,
	}
	said, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("Renovate: %v\n%s", err, said)
	}
	want := []string{
		host + "/charts/reference: 1.0.0 -> 1.1.0", "block: 1.0.0 -> 1.1.0", "line: 1.0.0 -> 1.1.0", "range: ~1.0 -> ~1.1.0",
		"registry: 1.0.0 -> 1.1.0",
	}
	if diff := cmp.Diff(want, updatesIn(t, report)); diff != "" {
		t.Errorf("(-want +got):\n%s\n%s", diff, said)
	}
}

// updatesIn returns a line for each chart in a report, in the order of their names.
func updatesIn(t *testing.T, file string) []string {
	t.Helper()
	var report struct {
		Repositories map[string]struct {
			PackageFiles map[string][]struct {
				Deps []struct {
					DepName, CurrentValue, ReplaceString string
					Updates                              []struct{ NewValue string }
				}
			}
		}
	}
	readJSON(t, file, &report)
	var lines []string
	for _, found := range report.Repositories["local"].PackageFiles["regex"] {
		for _, chart := range found.Deps {
			line := chart.DepName + ": " + chart.CurrentValue
			for _, update := range chart.Updates {
				line += " -> " + update.NewValue
			}
			lines = append(lines, line)
			if edited := strings.Trim(chart.ReplaceString, "{, \n"); edited != fmt.Sprintf("version = %q", chart.CurrentValue) {
				t.Errorf("Renovate would edit more than the version of %s: %s", chart.DepName, edited)
			}
		}
	}
	slices.Sort(lines)
	return lines
}

func readJSON(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		t.Fatal(err)
	}
}
