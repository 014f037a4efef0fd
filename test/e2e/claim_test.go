package e2e

import "testing"

// pendingClaim returns a workspace whose first apply has failed, because no volume has the class of its PVC.
func pendingClaim(t *testing.T) *workspace {
	t.Helper()
	w := newWorkspace(t, "claim")
	w.addVolume(w.namespace + "-right")
	wantParts(t, w.terraform(1, "apply", "-auto-approve", "-var=class=wrong", "-var=ready_timeout=5s"), "PersistentVolumeClaim/"+w.namespace+"/files")
	return w
}

func TestAClaimWithoutAVolumeCanBeCorrected(t *testing.T) {
	w := pendingClaim(t)
	wantParts(t, w.terraform(0, "plan", "-out=plan", "-var=class=right"), "recreate")
	w.terraform(0, "apply", "plan")
	w.eventually(w.namespace+"-right Bound", "get", "pvc/files", "-o", "jsonpath={.spec.storageClassName} {.status.phase}")
	w.terraform(0, "plan", "-detailed-exitcode", "-var=class=right")
	wantParts(t, w.terraform(1, "plan", "-var=class=wrong"), "data")
}

func TestAClaimThatIsBoundAfterThePlanStays(t *testing.T) {
	w := pendingClaim(t)
	before := w.uid("pvc/files")
	w.terraform(0, "plan", "-out=plan", "-var=class=right")
	w.addVolume(w.namespace + "-wrong")
	w.eventually("Bound", "get", "pvc/files", "-o", "jsonpath={.status.phase}")
	wantParts(t, w.terraform(1, "apply", "plan"), "data")
	if w.uid("pvc/files") != before {
		t.Error("the PVC was recreated")
	}
}
