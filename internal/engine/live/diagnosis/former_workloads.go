package diagnosis

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// formerWorkload is an object that waits for the prune, and still has pods on nodes.
type formerWorkload struct {
	id   object.ID
	uid  types.UID
	pods []*corev1.Pod
	// pvcs are all of its namespace. knowsPVCs is false if they cannot be listed.
	pvcs      []unstructured.Unstructured
	knowsPVCs bool
}

// formerWorkloadLines names the former workloads that may block the pods of an unready object, after an upgrade that
// renames a workload or changes its kind. The new pods may then wait for the old ones, whose prune waits for the new
// ones. inTheWay means that the old pods are known to hold a port or a volume.
func formerWorkloadLines(
	ctx context.Context, s *session.Access, byNamespace descendantsByNamespace, u Unready,
) (lines []string, inTheWay bool) {
	f := byNamespace.in(ctx, s, u.ID.Namespace)
	pods := f.PodsOf(u.UID)
	blocked := f.blockedAmong(pods)
	if len(blocked) == 0 {
		// No pod waits for a node or a volume, so old pods are not the cause.
		return nil, false
	}

	var names []string
	for _, former := range formerWorkloads(ctx, s, byNamespace, u.ToRemove) {
		names = append(names, former.id.String())
		if held := former.holds(blocked); held != "" {
			inTheWay = true
			lines = append(lines, fmt.Sprintf("   A pod of %s holds the %s, which a new pod needs.", former.id, held))
			lines = append(lines, former.advice(pods)...)
		}
	}

	if len(names) == 0 {
		return nil, false
	}
	return slices.Insert(lines, 0, "   Not pruned until this object is ready: "+phrase.Listed(names)+"."), inTheWay
}

// formerWorkloads returns those of the objects to prune that have pods on nodes. It finds them by name, because the
// objects of a Helm release have no recorded UID.
func formerWorkloads(
	ctx context.Context, s *session.Access, byNamespace descendantsByNamespace, toRemove []object.ID,
) (all []formerWorkload) {
	for _, id := range toRemove {
		if id.Namespace == "" {
			continue // A cluster-scoped object is no workload.
		}

		f := byNamespace.in(ctx, s, id.Namespace)
		// A pod without a node, or one that has ended, holds no port and no volume.
		pods := slices.DeleteFunc(f.PodsOf(f.owners[id]), func(pod *corev1.Pod) bool {
			return pod.Spec.NodeName == "" || hasEnded(pod)
		})
		if len(pods) > 0 {
			pvcs, err := s.ProviderCluster().List(ctx, cluster.PVCType, id.Namespace, "")
			all = append(all, formerWorkload{id: id, uid: f.owners[id], pods: pods, pvcs: pvcs, knowsPVCs: err == nil})
		}
	}
	return all
}

// holds names a port or a volume of the workload for which one of the pods waits; empty if there is none.
func (w formerWorkload) holds(blocked []blockedPod) string {
	for _, pod := range blocked {
		for _, holder := range w.pods {
			if port := pod.portHeldBy(holder); port != 0 {
				return fmt.Sprintf("host port %d", port)
			}
			if pvc := pod.pvcHeldBy(holder, w.pvcs); pvc != "" {
				return "PVC " + pvc
			}
		}
	}
	return ""
}

// advice says how to remove a workload that is in the way of new pods, unless that may cost data or the last working
// pods.
func (w formerWorkload) advice(newPods []*corev1.Pod) []string {
	switch {
	case w.ownsPVCs():
		return []string{"   Do not delete it by hand: Kubernetes would delete its PVCs, too."}
	case w.id.Group != appsv1.GroupName, w.id.GroupKind() == object.StatefulSetKind && !w.knowsPVCs:
		// Nothing says what its deletion takes along: it is a kind such as a custom resource, or its PVCs are unknown.
		return nil
	case slices.ContainsFunc(newPods, failsByItself):
		// The new pods would not work anyway, so the deletion would only remove the working ones.
		return nil
	}
	return []string{
		"   The waiting pods have not run yet, so first check their images and settings.",
		"   If you accept downtime until the new pods are ready, delete that workload, and apply again:",
		fmt.Sprintf("     kubectl delete %s/%s --namespace %s", strings.ToLower(w.id.GroupKind().String()), w.id.Name, w.id.Namespace),
	}
}

// ownsPVCs reports whether a PVC has an owner reference to the workload, as for a StatefulSet with whenDeleted: Delete.
func (w formerWorkload) ownsPVCs() bool {
	isWorkload := func(owner metav1.OwnerReference) bool { return owner.UID == w.uid }
	return slices.ContainsFunc(w.pvcs, func(pvc unstructured.Unstructured) bool {
		return slices.ContainsFunc(pvc.GetOwnerReferences(), isWorkload)
	})
}

// failsByItself reports whether a pod has its node and its volumes, and still is not ready, as with a wrong image.
func failsByItself(pod *corev1.Pod) bool {
	return !awaitsFirstContainer(pod) && causeOfPod(pod) != ""
}
