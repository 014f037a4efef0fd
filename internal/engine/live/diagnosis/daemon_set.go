package diagnosis

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// nodeRemark names the node to which a DaemonSet has tied a pod; empty for other pods.
func nodeRemark(pod *corev1.Pod) string {
	if node := tiedNode(pod); node != "" {
		return " (node " + node + ")"
	}
	return ""
}

// tiedNode returns the only node on which a pod of a DaemonSet can run; empty for other pods. The controller of the
// DaemonSet gives each pod a required node affinity for the name of one node.
func tiedNode(pod *corev1.Pod) string {
	affinity := pod.Spec.Affinity
	if affinity == nil || affinity.NodeAffinity == nil {
		return ""
	}
	required := affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	if required == nil {
		return ""
	}

	for _, term := range required.NodeSelectorTerms {
		for _, field := range term.MatchFields {
			selectsByName := field.Key == metav1.ObjectNameField && field.Operator == corev1.NodeSelectorOpIn
			if selectsByName && len(field.Values) == 1 {
				return field.Values[0]
			}
		}
	}
	return ""
}

// daemonSetAdvice returns lines that suggest a ready_when condition for a DaemonSet whose pods do not fit on some
// nodes. fullNodes is their number. The condition tolerates that many, and still waits for the rollout on all others.
// It returns nil for other objects, and if all pods are scheduled.
func daemonSetAdvice(u Unready, fullNodes int) []string {
	if fullNodes == 0 || u.Live == nil || u.ID.GroupKind() != object.DaemonSetKind {
		return nil
	}

	condition := fmt.Sprintf(
		"ready || object.status.numberUnavailable <= %d && object.status.observedGeneration == object.metadata.generation",
		fullNodes)
	// With the strategy OnDelete, Kubernetes replaces no pod, so there is no rollout to wait for.
	rolls := !object.StrategyOf(u.Live.Object).OnDelete
	if rolls {
		condition += " && object.status.updatedNumberScheduled == object.status.desiredNumberScheduled"
	}
	lines := []string{
		fmt.Sprintf("   A DaemonSet needs a ready pod on each of its nodes. To tolerate %s without one, add this to the resource:",
			phrase.Counted(fullNodes, "node", "nodes")),
		fmt.Sprintf("     ready_when = { %q = %q }", u.ID.String(), condition),
	}

	// The unscheduled pods count as unavailable, and can keep the rollout from going on.
	updated, _, _ := unstructured.NestedInt64(u.Live.Object, "status", "updatedNumberScheduled")
	desired, _, _ := unstructured.NestedInt64(u.Live.Object, "status", "desiredNumberScheduled")
	if rolls && updated < desired {
		lines = append(lines, fmt.Sprintf(
			" Kubernetes updates the other pods only if maxUnavailable or maxSurge of the DaemonSet is above %d.", fullNodes))
	}
	return lines
}
