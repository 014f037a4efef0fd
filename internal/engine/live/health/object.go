package health

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// OfReady returns the health of an object that is ready. It is empty for an object that is no workload.
func OfReady(live *unstructured.Unstructured) Word {
	// The order matters: a suspended Job is ready, but has not completed. The last case takes the remaining workloads.
	switch kind := live.GroupVersionKind().GroupKind(); {
	case isSuspended(live), runsPods(kind) && wantedPods(live) == 0:
		return Stopped
	case kind == object.JobKind, phaseOf(live) == "Succeeded" && kind == object.PodKind:
		return Completed
	case kind == cronJobKind, runsPods(kind):
		return Healthy
	}
	return ""
}

// OfUnready returns the health of an object that is not ready. item is its entry in the record. live is nil, and state
// is empty, if it does not exist.
func OfUnready(rec *record.Record, item *record.Item, live *unstructured.Unstructured, state status.State) Word {
	if wasReady(rec, item) {
		return ofFormerlyReady(item, live, state)
	}

	// The object has not been ready since an apply has begun to change it.
	if state == status.Failed || gaveUp(rec) {
		return Failed
	}
	if item.Phase == record.Creating {
		// A new object is Creating even during an update of its component.
		return Creating
	}
	return ofUnfinishedChange(rec)
}

// gaveUp reports whether no apply will finish the component's objects: the last one has failed, or the component is
// suspended.
func gaveUp(rec *record.Record) bool {
	return rec.Phase == record.Error || rec.Reason == record.StatusSuspended
}

// wasReady reports whether an object was ready before and should still be. An object that is being
// updated need not be ready.
func wasReady(rec *record.Record, item *record.Item) bool {
	switch item.Phase {
	case record.ItemReady:
		return true
	case record.Updating, record.Scheduled:
		// An update may make an object unready, but only while an apply is still going to finish it. After that, the
		// object should be ready if the component was ready once (Installed), and an apply has written the object
		// before (Planned).
		return rec.Installed && gaveUp(rec) && item.Planned != ""
	}
	return false
}

// ofFormerlyReady returns the health of an object that was ready and is not any more.
func ofFormerlyReady(item *record.Item, live *unstructured.Unstructured, state status.State) Word {
	hasPods := runsPods(item.ID.GroupKind())
	// A missing workload counts as one that lacks its only pod.
	wanted := int64(1)
	available := int64(0)
	if live != nil && hasPods {
		wanted = wantedPods(live)
		available = availablePods(live)
	}

	// Down is more urgent than Failed, so it also wins for a Deployment that has exceeded its progress deadline.
	switch {
	case hasPods && wanted > 0 && available == 0:
		return Down
	case state == status.Failed:
		return Failed
	case hasPods && available >= wanted:
		// Somebody else has changed the object, and its pods are replaced one after the other.
		return Updating
	}
	return Degraded
}

// runsPods reports whether objects of a kind are to have a number of pods all the time. These are Pods, Deployments,
// StatefulSets, DaemonSets and ReplicaSets.
func runsPods(kind schema.GroupKind) bool {
	return kind == object.PodKind || (kind.Group == "apps" && kind.Kind != "ControllerRevision")
}

// wantedPods returns how many pods an object is to have.
func wantedPods(live *unstructured.Unstructured) int64 {
	switch live.GetKind() {
	case "Pod":
		return 1
	case "DaemonSet":
		return number(live, "status", "desiredNumberScheduled")
	}
	return number(live, "spec", "replicas")
}

// availablePods returns how many pods of an unready object are available. For a Pod, that is always 0.
func availablePods(live *unstructured.Unstructured) int64 {
	if live.GetKind() == "DaemonSet" {
		return number(live, "status", "numberAvailable")
	}
	return number(live, "status", "availableReplicas")
}

// isSuspended reports whether an object is a suspended Job or CronJob.
func isSuspended(live *unstructured.Unstructured) bool {
	suspended, _, _ := unstructured.NestedBool(live.Object, "spec", "suspend")
	return suspended && live.GroupVersionKind().Group == cronJobKind.Group
}

func phaseOf(live *unstructured.Unstructured) string {
	phase, _, _ := unstructured.NestedString(live.Object, "status", "phase")
	return phase
}

// number returns an integer field of an object; 0 if it is missing.
func number(live *unstructured.Unstructured, path ...string) int64 {
	n, _, _ := unstructured.NestedInt64(live.Object, path...)
	return n
}

var cronJobKind = schema.GroupKind{Group: "batch", Kind: "CronJob"}
