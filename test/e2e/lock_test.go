package e2e

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A server starts only when the former one has released its lock on the volume.
func TestOneServerAtATimeHasTheVolume(t *testing.T) {
	t.Run("in a recreation", func(t *testing.T) {
		w := lockedVolume(t, "Deployment")
		w.terraform(0, "apply", "-auto-approve", "-var=release=two")
		w.wantJournal("deployment/server", "one locks", "one unlocks", "two locks")
	})
	t.Run("in the rollback of a recreation", func(t *testing.T) {
		w := lockedVolume(t, "Deployment")
		wantParts(t, w.terraform(1, "apply", "-auto-approve", "-var=release=broken"), "was rolled back")
		w.wantJournal("deployment/server", "one locks", "one unlocks", "broken locks", "broken unlocks", "one locks")
	})
	t.Run("in a replacement", func(t *testing.T) {
		w := lockedVolume(t, "Deployment")
		w.terraform(0, "apply", "-auto-approve", "-var=release=two", "-replace=component.server")
		w.wantJournal("deployment/server", "one locks", "one unlocks", "two locks")
	})
	t.Run("in a rename", func(t *testing.T) {
		w := lockedVolume(t, "StatefulSet")
		refusal := w.terraform(1, "apply", "-auto-approve", "-var=name=primary")
		wantParts(t, refusal, "Two workloads would run on one volume", "stopped = true")
		w.wantJournal("statefulset/server", "one locks")

		w.terraform(0, "apply", "-auto-approve", "-var=stopped=true")
		w.terraform(0, "apply", "-auto-approve", "-var=stopped=true", "-var=name=primary")
		w.terraform(0, "apply", "-auto-approve", "-var=name=primary")
		w.wantJournal("statefulset/primary", "one locks", "one unlocks", "one locks")
	})
}

// lockedVolume returns a workspace in which the pod of a workload holds the lock.
func lockedVolume(t *testing.T, kind string) *workspace {
	t.Helper()
	t.Parallel()
	w := newWorkspace(t, "lock")
	w.dir = w.dir.With("TF_VAR_kind=" + kind)
	w.addVolume(w.namespace)
	w.terraform(0, "apply", "-auto-approve")
	return w
}

// wantJournal checks what all servers so far have noted on the volume of a workload.
func (w *workspace) wantJournal(workload string, want ...string) {
	w.Helper()
	got := strings.Split(w.kubectl("exec", workload, "--", "cat", "/data/journal"), "\n")
	if diff := cmp.Diff(want, got); diff != "" {
		w.Errorf("the journal on the volume (-want +got):\n%s", diff)
	}
}
