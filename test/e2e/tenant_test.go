package e2e

import (
	"strings"
	"testing"
)

// A component has its own Namespace, with a Database and a StatefulSet. The operator belongs to another component.
func TestWhatAnOperatorAddsToANamespace(t *testing.T) {
	w := newWorkspace(t, "tenant", "operator/chart")
	database, own := "databases.v1."+w.prepareOperator()+"/orders", w.namespace+"-tenant"
	inOwn := "--namespace=" + own
	t.Cleanup(func() { w.kubectl("delete", "--ignore-not-found", "--wait=false", "namespace", own) })
	w.addVolume(w.namespace)
	w.addVolume(w.namespace)
	data := func() string {
		t.Helper()
		return w.uid(inOwn, database) + " " + w.uid(inOwn, "pvc/orders-data") + " " + w.uid(inOwn, "pvc/data-queue-0")
	}

	t.Log("install")
	w.terraform(0, "apply", "-auto-approve", "-var=name=shop")
	w.eventually("Database Bound", "get", inOwn, "pvc/orders-data", "-o", "jsonpath={.metadata.ownerReferences[*].kind} {.status.phase}")
	wantParts(t, w.kubectl("get", inOwn, database, "-o", "jsonpath={.metadata.finalizers}"), "/shut-down")
	w.kubectl("delete", inOwn, "--wait=false", "secret/orders-tls")
	w.eventually("operator", "get", inOwn, "secret/orders-tls", "-o", "jsonpath={.metadata.managedFields[*].manager}{.metadata.ownerReferences}")
	w.terraform(0, "plan", "-detailed-exitcode", "-var=name=shop")
	before := data()

	t.Log("rename")
	w.terraform(0, "apply", "-auto-approve", "-var=name=store")
	w.terraform(0, "plan", "-detailed-exitcode", "-var=name=store")
	if after := data(); after != before {
		t.Fatalf("the Database and the PVCs had the UIDs %s, and now have %s", before, after)
	}

	t.Log("destroy, with a Secret of a person in the way")
	w.kubectl("create", inOwn, "secret", "generic", "by-hand")
	wantParts(t, w.terraform(0, "plan", "-destroy", "-out=plan", "-var=name=store"), "by-hand")
	refusal := w.terraform(1, "apply", "plan")
	wantParts(t, refusal, "Secret/by-hand")
	if strings.Contains(refusal, "orders-tls") || data() != before {
		t.Fatalf("the refusal blames the operator, or has deleted data:\n%s", refusal)
	}

	t.Log("destroy")
	w.kubectl("delete", inOwn, "secret/by-hand")
	plan := w.terraform(0, "plan", "-destroy", "-out=plan", "-var=name=store")
	wantParts(t, plan, "Namespace/"+own, "orders-data", "data-queue-")
	if strings.Contains(plan, "will stay") {
		t.Errorf("the plan lets something stay in a Namespace that it deletes:\n%s", plan)
	}
	w.terraform(0, "apply", "plan")
	if left := w.kubectl("get", "--ignore-not-found", "-o", "name", "namespace/"+own); left != "" {
		t.Errorf("%s is left", left)
	}
}
