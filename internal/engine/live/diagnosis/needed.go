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
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Needed are objects that pods need, each with one that does, such as "pod web-0" or "Job backup".
type Needed map[object.ID]string

// FindNeededByPods finds out which of the objects, such as ConfigMaps, are still named by unfinished pods or Jobs that
// descend from the ancestors. It lists both once for each namespace, and the owners only of those that name an object. If it
// cannot list the owners, each pod with an owner counts. If it cannot list the pods, the answer is incomplete.
// Both cases return an error beside the answer.
func FindNeededByPods(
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
		// A Job has no pod between two tries, or while it is queued. It starts the next one from its own template.
		jobs, jobsErr := s.ProviderCluster().List(ctx, cluster.JobType, namespace, "")
		if cluster.ReasonOf(jobsErr) != cluster.Forbidden {
			failures = append(failures, jobsErr)
		}
		pods = append(slices.DeleteFunc(jobs, jobHasEnded), pods...)
		pods = slices.DeleteFunc(pods, func(pod unstructured.Unstructured) bool { return len(needsOf(&pod, asked)) == 0 })

		descendants := &Descendants{parents: map[types.UID][]types.UID{}}
		var owners []metav1.OwnerReference
		for i := range pods {
			owners = append(owners, descendants.addOwners(&pods[i])...)
		}
		readErr := descendants.readOwners(ctx, s.ProviderCluster(), namespace, owners)

		failures = append(failures, err, readErr)
		maps.Copy(needed, descendants.neededBy(pods, ancestors, asked, readErr != nil))
	}
	return needed, errors.Join(failures...)
}

// neededBy returns the asked objects that are named by pods which descend from one of the ancestors. If some owners
// could not be read, any pod with an owner may descend from them, and counts.
func (f *Descendants) neededBy(
	pods []unstructured.Unstructured, ancestors map[object.ID]*unstructured.Unstructured,
	asked map[object.ID]bool, ownersUnknown bool,
) Needed {
	uids := map[types.UID]bool{}
	for _, ancestor := range ancestors {
		uids[ancestor.GetUID()] = true
	}

	needed := Needed{}
	for i := range pods {
		mayDescend := ownersUnknown && len(pods[i].GetOwnerReferences()) > 0
		if !mayDescend && !f.isBelowAny(pods[i].GetUID(), uids) {
			continue
		}
		kind := "pod"
		if pods[i].GetKind() == object.JobKind.Kind {
			kind = object.JobKind.Kind
		}
		for _, id := range needsOf(&pods[i], asked) {
			needed[id] = kind + " " + pods[i].GetName()
		}
	}
	return needed
}

// jobHasEnded reports whether a Job is complete or has failed.
func jobHasEnded(job unstructured.Unstructured) (ended bool) {
	conditions, _, _ := unstructured.NestedFieldNoCopy(job.Object, "status", "conditions")
	jsonvalue.EachMap(conditions, func(condition map[string]any) {
		ended = ended || condition["status"] == "True" && (condition["type"] == "Complete" || condition["type"] == "Failed")
	})
	return ended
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
