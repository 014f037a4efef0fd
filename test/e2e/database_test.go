package e2e

import (
	"strings"
	"testing"
)

// A database has a generated password, and data on a volume. Both survive everything but their deletion.
func TestLifeOfADatabase(t *testing.T) {
	w := newWorkspace(t, "database")
	w.addVolume(w.namespace)
	var printed strings.Builder
	apply := func(exitCode int, release string, more ...string) string {
		t.Helper()
		said := w.terraform(exitCode, "apply", append(more, "-auto-approve", "-var=release="+release)...)
		printed.WriteString(said)
		return said
	}
	inPod := func(script string) string {
		t.Helper()
		return w.kubectl("exec", "database-0", "--", "sh", "-ec", script)
	}
	wantIntact := func(release string) {
		t.Helper()
		if got := inPod(`echo "$RELEASE"; wget -qO- "http://admin:$PASSWORD@127.0.0.1:8080/orders"`); got != release+"\n42" {
			t.Fatalf("the database answers %q, want the release %s and the order 42", got, release)
		}
		w.terraform(0, "plan", "-detailed-exitcode", "-var=release="+release)
	}

	t.Log("install")
	apply(0, "one")
	password := inPod(`echo 42 >/data/tables/orders; echo "$PASSWORD"`)
	wantIntact("one")

	t.Log("upgrade")
	apply(0, "two")
	wantIntact("two")

	t.Log("stop and start")
	apply(0, "two", "-var=stopped=true")
	if pods := w.kubectl("get", "pods", "-o", "name"); pods != "" {
		t.Errorf("these pods are left: %s", pods)
	}
	apply(0, "two")
	wantIntact("two")

	t.Log("crash, and roll back")
	wantParts(t, apply(1, "broken"), "last log lines: this release cannot read the tables", "was rolled back")
	wantIntact("two")

	t.Log("crash, and repair")
	apply(1, "broken", "-var=on_not_ready=error")
	apply(0, "three")
	wantIntact("three")

	t.Log("destroy")
	wantParts(t, apply(0, "three", "-destroy"), "will stay")
	w.eventually("persistentvolumeclaim/data-database-0", "get", "statefulsets,pods,secrets,persistentvolumeclaims", "-o", "name")
	if strings.Contains(printed.String(), password) {
		t.Error("Terraform has printed the password")
	}
}
