package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

// One chart contains an operator with webhooks, its instance, and an application that needs the instance.
func TestLifeOfAnOperator(t *testing.T) {
	w := newWorkspace(t, "operator")
	group := w.prepareOperator()
	settings := func(release string, capacity int, more ...string) []string {
		return append([]string{"-var=release=" + release, fmt.Sprint("-var=capacity=", capacity)}, more...)
	}
	apply := func(exitCode int, settings []string) string {
		t.Helper()
		return w.terraform(exitCode, "apply", append(settings, "-auto-approve")...)
	}
	wantDatabase := func(want string) {
		t.Helper()
		const fields = "jsonpath=size {.spec.size}, admitted by {.spec.admittedBy}, run by {.status.operator}"
		if got := w.kubectl("get", "databases.v1."+group, "orders", "-o", fields); got != want {
			t.Fatalf("the Database has %q, want %q", got, want)
		}
	}

	t.Log("install")
	apply(0, settings("one", 10))
	wantDatabase("size 10, admitted by one, run by one")
	w.terraform(0, "plan", settings("one", 10, "-detailed-exitcode")...)
	wantParts(t, w.terraform(1, "plan", settings("one", 500)...), "the capacity is limited to 100")

	t.Log("upgrade")
	apply(0, settings("two", 20))
	wantDatabase("size 20, admitted by two, run by two")

	t.Log("crash, and roll back")
	wantParts(t, apply(1, settings("broken", 25, "-var=ready_timeout=30s", "-var=on_not_ready=rollback")), "this version cannot start", "was rolled back")
	wantDatabase("size 20, admitted by two, run by two")

	t.Log("crash")
	wantParts(t, apply(1, settings("broken", 25, "-var=ready_timeout=20s")), "this version cannot start", "held back: Database."+group)
	// The API server answers from its cache until any instance changes.
	w.create(`{"apiVersion": "` + group + `/v1", "kind": "Database", "metadata": {"name": "other"}}`)
	wantParts(t, w.terraform(0, "plan", settings("three", 30)...), "cannot be read now")
	w.terraform(0, "plan", settings("three", 30, "-destroy")...)

	t.Log("repair")
	apply(0, settings("three", 30))
	wantDatabase("size 30, admitted by three, run by three")
	w.terraform(0, "plan", settings("three", 30, "-detailed-exitcode")...)

	t.Log("stop and start")
	apply(0, settings("three", 30, "-var=stopped=true"))
	if pods := w.kubectl("get", "pods", "-l", "app", "-o", "name"); pods != "" {
		t.Errorf("these pods are left: %s", pods)
	}
	w.kubectl("delete", "--wait=false", "databases.v1."+group, "other") // Its finalizer needs the operator.
	apply(0, settings("three", 30))

	t.Log("destroy")
	w.terraform(0, "destroy", settings("three", 30, "-auto-approve")...)
	if left := w.kubectl("get", "--ignore-not-found", "-o", "name", "crd/databases."+group, "validatingwebhookconfiguration/"+group, "deployment/operator", "deployment/web"); left != "" {
		t.Errorf("these objects are left: %s", left)
	}
}

// prepareOperator lets the chart of the operator find its program. It returns the API group of the kind Database.
func (w *workspace) prepareOperator() (group string) {
	w.Helper()
	w.dir, group = w.dir.With(fmt.Sprint("TF_VAR_parts=", w.storeOperator())), w.namespace+".example.com"
	w.Cleanup(func() {
		w.kubectl("delete", "--ignore-not-found", "--wait=false", "validatingwebhookconfiguration/"+group, "mutatingwebhookconfiguration/"+group,
			"crd/databases."+group, "clusterrole/"+group, "clusterrolebinding/"+group)
	})
	return group
}

// storeOperator builds the operator, and stores it in the ConfigMaps program-0, program-1 and so on. So
// the test needs no way to load an image into the cluster. It returns the number of parts.
func (w *workspace) storeOperator() (parts int) {
	w.Helper()
	path := filepath.Join(w.TempDir(), "operator")
	build := exec.CommandContext(w.Context(), "go", "build", "-ldflags=-s -w", "-o", path, "./operator")
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+w.kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.nodeInfo.architecture}"))
	if out, err := build.CombinedOutput(); err != nil {
		w.Fatalf("building the operator: %v\n%s", err, out)
	}
	program, err := os.ReadFile(path)
	w.must(err)
	const partSize = 1000 << 10 // A ConfigMap holds 1 MiB.
	for part := range slices.Chunk(program, partSize) {
		manifest, err := json.Marshal(map[string]any{
			"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": fmt.Sprint("program-", parts)},
			"binaryData": map[string]any{fmt.Sprintf("%02d", parts): part},
		})
		w.must(err)
		w.create(string(manifest))
		parts++
	}
	return parts
}
