package health

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// startTime is how long a new pod may take to become ready before it counts as missing.
const startTime = 5 * time.Minute

// IsScaling reports whether a workload that was ready is only unready because others have changed its
// number of replicas. pods returns its pods, and is only called if they matter.
func IsScaling(item *record.Item, live *unstructured.Unstructured, pods func() []*corev1.Pod, now time.Time) bool {
	kind := item.ID.GroupKind()
	isScalable := kind.Group == "apps" && (kind.Kind == "Deployment" || kind.Kind == "StatefulSet")
	if item.Phase != record.ItemReady || !isScalable {
		return false
	}

	wanted := wantedPods(live)
	available := availablePods(live)
	existing := number(live, "status", "replicas")
	switch {
	case hasAppliedReplicas(item, wanted),
		number(live, "status", "updatedReplicas") != existing,
		live.GetDeletionTimestamp() != nil:
		// Nobody has scaled the workload, its pods are getting another template, or it is being deleted.
		return false
	case available >= wanted:
		// It is scaling down if surplus pods are left.
		return existing > wanted
	case available == 0:
		// Without any available pod, the workload is down, whatever the reason.
		return false
	}

	// Pods are missing. That is only scaling up if they are on their way, and no other pod has a problem. Until the
	// controller has seen the new number, there are no new pods.
	growing := number(live, "status", "observedGeneration") < live.GetGeneration()
	for _, pod := range pods() {
		switch {
		case pod.DeletionTimestamp != nil:
			// A terminating pod says nothing about the others.
		case isStarting(pod, now):
			growing = true
		case !status.IsPodReady(pod):
			return false
		}
	}
	return growing
}

// hasAppliedReplicas reports whether a number of replicas is the one in the manifest.
func hasAppliedReplicas(item *record.Item, replicas int64) bool {
	planned, _ := object.DecodeCanonical(item.Planned)
	applied, set, _ := unstructured.NestedInt64(planned, "spec", "replicas")
	return set && applied == replicas
}

// isStarting reports whether a pod is new, and nothing has gone wrong with it.
func isStarting(pod *corev1.Pod, now time.Time) bool {
	hasFailed := func(c corev1.ContainerStatus) bool {
		waiting := c.State.Waiting
		// Every container waits for these two reasons at first. Any other one is a problem, such as ImagePullBackOff.
		cannotStart := waiting != nil && waiting.Reason != "ContainerCreating" && waiting.Reason != "PodInitializing"
		return c.RestartCount > 0 || cannotStart
	}
	failed := slices.ContainsFunc(slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses), hasFailed)
	return !failed && pod.Status.Phase != corev1.PodFailed && now.Sub(pod.CreationTimestamp.Time) < startTime
}
