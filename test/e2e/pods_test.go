package e2e

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var record = flag.Bool("record", false, "store the pods, events and logs as data for the tests of package diagnosis")

// causes says, for each folder in testdata/pods/failures, what its error has to contain.
var causes = map[string][]string{
	"crash":           {"exit code 1", "the port is not set"},
	"init-fails":      {"container first", "exit code 2", "the schema is too new"},
	"init-waits":      {"container first: running, not ready", "waiting for the queue"},
	"liveness":        {"Liveness probe failed: the loop is stuck"},
	"readiness":       {"running, not ready", "Readiness probe failed"},
	"both-probes":     {"Liveness probe failed", "Readiness probe failed"},
	"no-command":      {"/bin/absent", "no such file or directory"},
	"no-secret-key":   {"couldn't find key token"},
	"no-volume":       {`configmap "absent" not found`},
	"root":            {"runAsNonRoot"},
	"memory":          {"OOMKilled"},
	"exit-zero":       {"exit code 0", "going into the background"},
	"termination-log": {"exit code 3 (the licence has expired)"},
	"job-backoff":     {"exit code 4", "the table exists"},
	"job-deadline":    {"Job.batch/", "the table is locked"},
}

func TestErrorsNameWhyPodsFail(t *testing.T) {
	w := newWorkspace(t, "pods")
	details := errorsByAddress(w.terraform(1, "apply", "-auto-approve", "-json", "-parallelism=20"))
	for _, name := range slices.Sorted(maps.Keys(causes)) {
		t.Run(name, func(t *testing.T) {
			detail := details[`component.failure["`+name+`"]`]
			t.Log(detail)
			wantParts(t, detail, causes[name]...)
		})
		if *record {
			w.recordPod(name)
		}
	}
	w.terraform(0, "destroy", "-auto-approve", "-parallelism=20")
}

// errorsByAddress returns the details of the errors in the JSON output of a command.
func errorsByAddress(output string) map[string]string {
	details := map[string]string{}
	for line := range strings.Lines(output) {
		var message struct {
			Diagnostic struct{ Severity, Address, Detail string }
		}
		if json.Unmarshal([]byte(line), &message) == nil && message.Diagnostic.Severity == "error" {
			details[message.Diagnostic.Address] += message.Diagnostic.Detail
		}
	}
	return details
}

// recordPod stores what the kubelet reports about the pod of a failure, if that still exists.
func (w *workspace) recordPod(failure string) {
	w.Helper()
	var pods struct {
		Items []struct {
			Metadata struct {
				Name string `json:"name"`
				UID  string `json:"uid"`
			} `json:"metadata"`
			Spec struct {
				RestartPolicy string `json:"restartPolicy"`
			} `json:"spec"`
			Status json.RawMessage `json:"status"`
		}
	}
	w.must(json.Unmarshal([]byte(w.kubectl("get", "pods", "-l", "app="+failure, "-o", "json")), &pods))
	if len(pods.Items) == 0 {
		return
	}
	pod := pods.Items[0]
	var events struct {
		Items []struct {
			Reason  string `json:"reason"`
			Message string `json:"message"`
		}
	}
	w.must(json.Unmarshal([]byte(w.kubectl("get", "events", "--field-selector", "type=Warning,involvedObject.uid="+pod.Metadata.UID, "-o",
		"json")), &events))
	logs := map[string]string{}
	for _, run := range []string{"main", "main --previous", "first", "first --previous"} {
		// A container that has not run has no log.
		if log, err := w.tryKubectl(nil, append([]string{"logs", pod.Metadata.Name, "-c"}, strings.Fields(run)...)...); err == nil && log != "" {
			logs[run] = log
		}
	}
	text, err := json.MarshalIndent(map[string]any{"causes": causes[failure], "pod": pod, "events": events.Items, "logs": logs}, "", " ")
	w.must(err)
	folder := filepath.Join("..", "..", "internal", "engine", "live", "diagnosis", "testdata", "pods")
	w.must(os.MkdirAll(folder, 0o755))
	w.must(os.WriteFile(filepath.Join(folder, failure+".json"), append(text, '\n'), 0o644))
}
