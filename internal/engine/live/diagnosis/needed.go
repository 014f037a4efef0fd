package diagnosis

import (
	"context"
	"errors"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Needed are objects that pods need, each with the name of one such pod.
type Needed map[object.ID]string

// AskPods finds out which of the objects are named by unfinished pods that descend from the ancestors. It
// lists the pods of each namespace once, and the owners only of pods that name one of the objects. If it
// cannot list the owners, each pod with an owner counts. If it cannot list the pods, the answer is incomplete.
func AskPods(
	ctx context.Context, s *session.Access, ancestors map[object.ID]*unstructured.Unstructured, ids []object.ID,
) (Needed, error) {
	asked := map[object.ID]bool{}
	namespaces := map[string]bool{}
	for _, id := range ids {
		asked[id] = true
		namespaces[id.Namespace] = true
	}
	needed := Needed{}
	var failures []error
	for _, namespace := range slices.Sorted(maps.Keys(namespaces)) {
		pods, err := s.ProviderCluster().List(ctx, cluster.PodType, namespace, "")
		pods = slices.DeleteFunc(pods, func(pod unstructured.Unstructured) bool { return len(needsOf(&pod, asked)) == 0 })
		family := &Descendants{parents: map[types.UID][]types.UID{}}
		var owners []metav1.OwnerReference
		for i := range pods {
			owners = append(owners, family.addOwners(&pods[i])...)
		}
		readErr := family.readOwners(ctx, s.ProviderCluster(), namespace, owners)
		failures = append(failures, err, readErr)
		maps.Copy(needed, family.neededBy(pods, ancestors, asked, readErr != nil))
	}
	return needed, errors.Join(failures...)
}

// neededBy returns what those pods need that descend from one of the ancestors. With gaps in the family,
// any pod with an owner may.
func (f *Descendants) neededBy(
	pods []unstructured.Unstructured, ancestors map[object.ID]*unstructured.Unstructured,
	asked map[object.ID]bool, gaps bool,
) Needed {
	uids := map[types.UID]bool{}
	for _, ancestor := range ancestors {
		uids[ancestor.GetUID()] = true
	}
	needed := Needed{}
	for i := range pods {
		mayDescend := gaps && len(pods[i].GetOwnerReferences()) > 0
		if !mayDescend && !f.isBelowAny(pods[i].GetUID(), uids) {
			continue
		}
		for _, id := range needsOf(&pods[i], asked) {
			needed[id] = pods[i].GetName()
		}
	}
	return needed
}

// needsOf returns the asked objects that a pod names. A pod that has ended or is terminating starts no
// container any more, and needs nothing.
func needsOf(pod *unstructured.Unstructured, asked map[object.ID]bool) []object.ID {
	phase, _, _ := unstructured.NestedString(pod.Object, "status", "phase")
	if pod.GetDeletionTimestamp() != nil || phase == string(corev1.PodSucceeded) || phase == string(corev1.PodFailed) {
		return nil
	}
	return slices.DeleteFunc(object.NeededByPods(pod), func(id object.ID) bool { return !asked[id] })
}
