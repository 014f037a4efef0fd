package pods

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// shortage says why a quota refuses a pod even after its predecessor has ended.
type shortage int

const (
	// noShortage means that the pod fits in its predecessor's place, or that this is not known.
	noShortage shortage = iota
	// exceedsRest means that the pod grows by more than the quota has left.
	exceedsRest
	// exceedsAll means that the pod is larger than the whole quota, so that no other workload can make room.
	exceedsAll
)

// quotaAmounts matches the end of a quota's refusal, such as "used: limits.cpu=2, limited: limits.cpu=3".
var quotaAmounts = regexp.MustCompile(`used: (\S+), limited: (\S+)`)

// shortageOf compares the growth of a workload's pods with the amounts in the refusal of a quota. live can be nil.
func shortageOf(refusal string, live, wanted *unstructured.Unstructured) shortage {
	found := quotaAmounts.FindStringSubmatch(refusal)
	// Only an existing workload of the group apps replaces a pod by a new one.
	if found == nil || live == nil || live.GroupVersionKind().Group != "apps" {
		return noShortage
	}

	former := object.PodOf(live)
	next := object.PodOf(wanted)
	if former == nil || next == nil {
		return noShortage // The workload has no pods before or after the update.
	}

	worst := noShortage
	used := amountsIn(found[1])
	for name, limit := range amountsIn(found[2]) {
		was, known := amountOf(former, name)
		is, _ := amountOf(next, name) // Defaults can only add to it.
		usedAfter := used[name] + is - was*podsToRemove(live, wanted)
		switch {
		case !known:
			// The former template does not tell what its pods use, so there is nothing to compare.
		case is > limit:
			return exceedsAll
		case is > was && usedAfter > limit && !object.HasOutdatedPods(live.Object):
			// The grown pod does not fit even without the pods that the update removes. During an unfinished
			// rollout, the live template does not tell what those pods use.
			worst = exceedsRest
		}
	}
	return worst
}

// keepsAmounts reports whether a workload keeps its replicas, and the requests and limits of all containers. live
// can be nil.
func keepsAmounts(live, wanted *unstructured.Unstructured) bool {
	if live == nil {
		return false
	}
	former := object.PodOf(live)
	next := object.PodOf(wanted)
	// A workload that starts, stops or scales down does not keep its amounts.
	if former == nil || next == nil || podsToRemove(live, wanted) > 1 {
		return false
	}

	same := func(a, b corev1.Container) bool { return equality.Semantic.DeepEqual(a.Resources, b.Resources) }
	return slices.EqualFunc(former.Spec.Containers, next.Spec.Containers, same) &&
		slices.EqualFunc(former.Spec.InitContainers, next.Spec.InitContainers, same) &&
		equality.Semantic.DeepEqual(former.Spec.Resources, next.Spec.Resources)
}

// podsToRemove counts the predecessor of a pod, and the replicas that the update removes.
func podsToRemove(live, wanted *unstructured.Unstructured) int64 {
	running, _, _ := unstructured.NestedInt64(live.Object, "status", "replicas")
	replicas, known := object.ReplicasOf(wanted.Object)
	if !known {
		return 1 // The manifest leaves the replicas to others, such as an autoscaler.
	}
	return 1 + max(running-replicas, 0)
}

// amountsIn reads a list such as "limits.cpu=2,requests.memory=1Gi", in thousandths.
func amountsIn(list string) map[string]int64 {
	amounts := map[string]int64{}
	for entry := range strings.SplitSeq(list, ",") {
		name, text, _ := strings.Cut(entry, "=")
		if amount, err := resource.ParseQuantity(text); err == nil {
			amounts[name] = amount.MilliValue()
		}
	}
	return amounts
}

// amountOf returns the thousandths that a pod takes of a quota's resource. known is false if a container leaves
// them to a LimitRange, or if the pod has resources of its own.
func amountOf(pod *corev1.Pod, name string) (amount int64, known bool) {
	if pod.Spec.Resources != nil {
		return 0, false
	}

	name, isLimit := strings.CutPrefix(strings.TrimPrefix(name, "requests."), "limits.")
	known = true
	// running is what the containers take that have started and do not end. amount is the peak.
	var running int64
	for i, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		own, isSet := container.Resources.Requests[corev1.ResourceName(name)]

		// Kubernetes uses the limit for a request that is not set.
		if isLimit || !isSet {
			own, isSet = container.Resources.Limits[corev1.ResourceName(name)]
		}
		known = known && isSet
		amount = max(amount, running+own.MilliValue())

		// An init container ends before the next one starts, unless it is a sidecar.
		isSidecar := container.RestartPolicy != nil && *container.RestartPolicy == corev1.ContainerRestartPolicyAlways
		isInit := i < len(pod.Spec.InitContainers)
		if isSidecar || !isInit {
			running += own.MilliValue()
		}
	}
	return amount, known
}
