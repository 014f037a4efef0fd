package object

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// Strategy says which pods of a workload stay when its pod template changes. With the zero value, none does.
type Strategy struct {
	Paused bool
	// OnDelete means that a pod stays until somebody deletes it.
	OnDelete bool
	// Partition is the number of replicas that keep the former template.
	Partition int64
}

// StrategyOf reads the strategy of a workload, or of a custom resource with the same fields.
func StrategyOf(content map[string]any) Strategy {
	paused, _, _ := unstructured.NestedBool(content, "spec", "paused")
	kind, _, _ := unstructured.NestedString(content, "spec", "updateStrategy", "type")
	partition, _, _ := unstructured.NestedInt64(content, "spec", "updateStrategy", "rollingUpdate", "partition")
	return Strategy{Paused: paused, OnDelete: kind == "OnDelete", Partition: partition}
}

// RollsOut reports whether a controller replaces pods of an object when its pod template changes.
func RollsOut(content map[string]any) bool {
	kind := (&unstructured.Unstructured{Object: content}).GroupVersionKind().GroupKind()
	strategy := StrategyOf(content)
	return HasRollouts(ID{Group: kind.Group, Kind: kind.Kind}) && !strategy.OnDelete && !strategy.Paused
}

// HasOutdatedPods reports whether the status of a workload counts pods of a former template.
func HasOutdatedPods(live map[string]any) bool {
	count := func(field string) int64 {
		pods, _, _ := unstructured.NestedInt64(live, "status", field)
		return pods
	}
	// A DaemonSet has other names for these counts than a Deployment or a StatefulSet.
	hasOutdatedReplicas := count("updatedReplicas") < count("replicas")
	hasOutdatedDaemons := count("updatedNumberScheduled") < count("currentNumberScheduled")
	return hasOutdatedReplicas || hasOutdatedDaemons
}

// OwnsPod reports whether a pod belongs to a workload. uid is empty if the caller knows only the workload's ID, and then
// names are compared. It always recognises the ReplicaSets of a Deployment by their names, which saves a request and
// a permission.
func OwnsPod(workload ID, uid types.UID, pod metav1.Object) bool {
	owner := metav1.GetControllerOf(pod)
	switch {
	case owner == nil:
		return uid != "" && pod.GetUID() == uid // A single Pod is its own workload.
	case workload.Kind == "Deployment":
		// The pod belongs to a ReplicaSet, whose name is DEPLOYMENT-HASH. So this case comes before the UIDs.
		templateHash := pod.GetLabels()[appsv1.DefaultDeploymentUniqueLabelKey]
		return owner.Kind == "ReplicaSet" && owner.Name == workload.Name+"-"+templateHash
	case uid != "":
		return owner.UID == uid
	}
	return owner.Kind == workload.Kind && owner.Name == workload.Name
}
