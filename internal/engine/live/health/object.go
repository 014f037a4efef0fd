package health

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// OfReady returns the health of an object that is ready.
func OfReady(live *unstructured.Unstructured) Word {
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

// OfUnready returns the health of an object that is not ready. live is nil if it does not exist.
func OfUnready(rec *record.Record, item *record.Item, live *unstructured.Unstructured, state status.State) Word {
	if wasReady(rec, item) {
		return ofLost(item, live, state)
	}
	if state == status.Failed || gaveUp(rec) {
		return Failed
	}
	if item.Phase == record.Creating {
		return Creating
	}
	return underWay(rec)
}

// gaveUp reports whether the last apply has failed, and nobody continues it.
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
		return rec.Installed && gaveUp(rec) && item.Planned != ""
	}
	return false
}

// ofLost returns the health of an object that was ready and is not any more.
func ofLost(item *record.Item, live *unstructured.Unstructured, state status.State) Word {
	hasPods := runsPods(item.ID.GroupKind())
	wanted := int64(1)
	available := int64(0)
	if live != nil && hasPods {
		wanted = wantedPods(live)
		available = availablePods(live)
	}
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

// runsPods reports whether objects of a kind are to have a number of pods all the time.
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

// availablePods returns how many pods of an unready object are available.
func availablePods(live *unstructured.Unstructured) int64 {
	if live.GetKind() == "DaemonSet" {
		return number(live, "status", "numberAvailable")
	}
	return number(live, "status", "availableReplicas")
}

// isSuspended reports whether an object starts no pods at the moment.
func isSuspended(live *unstructured.Unstructured) bool {
	suspended, _, _ := unstructured.NestedBool(live.Object, "spec", "suspend")
	return suspended && live.GroupVersionKind().Group == cronJobKind.Group
}

func phaseOf(live *unstructured.Unstructured) string {
	phase, _, _ := unstructured.NestedString(live.Object, "status", "phase")
	return phase
}

func number(live *unstructured.Unstructured, path ...string) int64 {
	n, _, _ := unstructured.NestedInt64(live.Object, path...)
	return n
}

var cronJobKind = schema.GroupKind{Group: "batch", Kind: "CronJob"}
