package wait

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// LacksOnlySomeNodes reports whether the target is a DaemonSet that has kept its spec, has rolled it out, and runs on
// at least half of its nodes. Kubernetes cannot move its pod away from a dead node, so a wait may never end. counts
// says how many pods are available.
//
// ok is false if the user has a rule such as ready_when for the object, because that rule decides when the wait ends.
func (t *Target) LacksOnlySomeNodes() (counts string, ok bool) {
	isDaemonSet := t.Change.ID.GroupKind() == object.DaemonSetKind && t.last != nil
	// A new spec may itself be why pods are missing. A DaemonSet that is ready or has failed needs no exception.
	if !isDaemonSet || t.newSpec || t.Result.State != status.InProgress {
		return "", false
	}

	count := func(field string) int64 {
		n, _, _ := unstructured.NestedInt64(t.last.Object, "status", field)
		return n
	}
	observed := count("observedGeneration") >= t.last.GetGeneration()
	// With OnDelete, outdated pods are no sign of an unfinished rollout.
	rolling := object.RollsOut(t.last.Object) && object.HasOutdatedPods(t.last.Object)
	available := count("numberAvailable")
	wanted := count("desiredNumberScheduled")
	isRolledOut := observed && !rolling
	runsOnHalf := 2*available >= wanted
	if !isRolledOut || !runsOnHalf || hasUsersRule(t.hints) {
		return "", false
	}
	return fmt.Sprintf("Available: %d/%d", available, wanted), true
}

// hasUsersRule reports whether the user has said when an object is ready, or when it has failed.
func hasUsersRule(hints status.Hints) bool {
	return hasReadinessRule(hints) || hints.FailedWhen != "" || hints.Provider.FailedWhen != ""
}
