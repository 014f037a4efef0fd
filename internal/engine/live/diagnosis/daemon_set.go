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

// tiedNode returns the only node on which a pod of a DaemonSet can run; empty for other pods.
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

// daemonSetAdvice returns a condition that tolerates the nodes without room for the pod of a DaemonSet. The
// condition still waits for the rollout on all other nodes.
func daemonSetAdvice(u Unready, nodes int) []string {
	if nodes == 0 || u.Live == nil || u.ID.GroupKind() != object.DaemonSetKind {
		return nil
	}
	condition := fmt.Sprintf(
		"ready || object.status.numberUnavailable <= %d && object.status.observedGeneration == object.metadata.generation",
		nodes)
	rolls := !object.StrategyOf(u.Live.Object).OnDelete
	if rolls {
		condition += " && object.status.updatedNumberScheduled == object.status.desiredNumberScheduled"
	}
	lines := []string{
		fmt.Sprintf("   A DaemonSet needs a ready pod on each of its nodes. To tolerate %s without one, add this to the resource:",
			phrase.Counted(nodes, "node", "nodes")),
		fmt.Sprintf("     ready_when = { %q = %q }", u.ID.String(), condition),
	}
	updated, _, _ := unstructured.NestedInt64(u.Live.Object, "status", "updatedNumberScheduled")
	desired, _, _ := unstructured.NestedInt64(u.Live.Object, "status", "desiredNumberScheduled")
	if rolls && updated < desired {
		lines = append(lines, fmt.Sprintf(
			" Kubernetes updates the other pods only if maxUnavailable or maxSurge of the DaemonSet is above %d.", nodes))
	}
	return lines
}
