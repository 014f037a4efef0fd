package diagnosis

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// blockedPod is a pod that cannot be scheduled, or cannot get a volume.
type blockedPod struct {
	*corev1.Pod
	// why is the message of the scheduler, or of the event about the volume.
	why string
}

// blockedAmong returns the pods that cannot be scheduled or cannot get a volume, once for each message about that.
func (f *Descendants) blockedAmong(pods []*corev1.Pod) (blocked []blockedPod) {
	for _, pod := range pods {
		if why, refused := unscheduled(pod); refused {
			blocked = append(blocked, blockedPod{pod, why})
		}

		for _, event := range f.warnings {
			lacksVolume := event.Reason == "FailedAttachVolume" || event.Reason == "FailedMount"
			// The event outlives its cause, so it only counts while no container has started.
			if lacksVolume && event.InvolvedObject.UID == pod.UID && awaitsFirstContainer(pod) {
				blocked = append(blocked, blockedPod{pod, event.Message})
			}
		}
	}
	return blocked
}

// awaitsFirstContainer reports whether no container of a pod has started or failed yet.
func awaitsFirstContainer(pod *corev1.Pod) bool {
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		waiting := container.State.Waiting
		isStarting := waiting != nil && (waiting.Reason == "ContainerCreating" || waiting.Reason == "PodInitializing")
		if !isStarting {
			return false
		}
	}
	return true
}

// portHeldBy returns a host port for which the pod waits, and which another pod has; 0 if there is none.
func (p blockedPod) portHeldBy(holder *corev1.Pod) int32 {
	node := tiedNode(p.Pod)
	// The scheduler says "didn't have free ports for the requested pod ports".
	lacksPort := strings.Contains(p.why, "free ports")
	// The pod of a DaemonSet can only run on one node, so a holder elsewhere is not in its way.
	needsOtherNode := node != "" && node != holder.Spec.NodeName
	if !lacksPort || needsOtherNode {
		return 0
	}

	for _, wanted := range portsOf(p.Pod) {
		collides := func(held corev1.ContainerPort) bool { return needSameHostPort(wanted, held) }
		if slices.ContainsFunc(portsOf(holder), collides) {
			return wanted.HostPort
		}
	}
	return 0
}

func portsOf(pod *corev1.Pod) (ports []corev1.ContainerPort) {
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		ports = append(ports, container.Ports...)
	}
	return ports
}

// needSameHostPort reports whether two container ports need the same port of their node.
func needSameHostPort(a, b corev1.ContainerPort) bool {
	isAny := func(address string) bool { return address == "" || address == "0.0.0.0" }
	sameAddress := a.HostIP == b.HostIP || isAny(a.HostIP) || isAny(b.HostIP)
	return a.HostPort != 0 && a.HostPort == b.HostPort && a.Protocol == b.Protocol && sameAddress
}

// pvcHeldBy returns one of the PVCs for which the pod waits, and which another pod has; empty if there is none.
func (p blockedPod) pvcHeldBy(holder *corev1.Pod, pvcs []unstructured.Unstructured) string {
	const onePod = string(corev1.ReadWriteOncePod)
	for _, pvc := range pvcs {
		if !mountsPVC(p.Pod, &pvc) || !mountsPVC(holder, &pvc) {
			continue
		}

		modes, _, _ := unstructured.NestedStringSlice(pvc.Object, "spec", "accessModes")
		volume, _, _ := unstructured.NestedString(pvc.Object, "spec", "volumeName")
		// The scheduler names this access mode if it refuses a second pod for the PVC.
		allowsOnlyOnePod := slices.Contains(modes, onePod) && strings.Contains(p.why, onePod)
		// A volume that is attached to one node cannot be attached to another, as with ReadWriteOnce.
		isOnOtherNode := p.Spec.NodeName != holder.Spec.NodeName &&
			strings.Contains(p.why, `Multi-Attach error for volume "`+volume+`"`)
		if allowsOnlyOnePod || isOnOtherNode {
			return pvc.GetName()
		}
	}
	return ""
}

func mountsPVC(pod *corev1.Pod, pvc *unstructured.Unstructured) bool {
	isPVC := func(volume corev1.Volume) bool { return pvcName(pod, volume) == pvc.GetName() }
	return pod.Namespace == pvc.GetNamespace() && slices.ContainsFunc(pod.Spec.Volumes, isPVC)
}
