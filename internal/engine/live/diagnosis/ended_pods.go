package diagnosis

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// RevisionAnnotation numbers the ReplicaSets of a Deployment.
const RevisionAnnotation = "deployment.kubernetes.io/revision"

func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// withoutReplaced leaves out the ended pods of ReplicaSets, because an evicted pod can stay for weeks. If the newest
// ReplicaSet has only ended pods, its latest one remains to explain that. The pods of other controllers all remain.
func withoutReplaced(pods []*corev1.Pod, isNewest func(replicaSet types.UID) bool) []*corev1.Pod {
	// For each ReplicaSet, find its latest ended pod, and whether it has a pod that has not ended.
	latest := map[types.UID]*corev1.Pod{}
	active := sets.New[types.UID]()
	for _, pod := range pods {
		switch set := replicaSetOf(pod); {
		case !hasEnded(pod):
			active.Insert(set)
		case latest[set] == nil, pod.CreationTimestamp.After(latest[set].CreationTimestamp.Time):
			latest[set] = pod
		}
	}

	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		set := replicaSetOf(pod)
		if set == "" || !hasEnded(pod) {
			return false
		}
		explainsFailure := !active.Has(set) && pod == latest[set] && isNewest(set)
		return !explainsFailure
	})
}

// replicaSetOf returns the UID of the ReplicaSet that controls a pod; empty for the pods of other controllers.
func replicaSetOf(pod *corev1.Pod) types.UID {
	if owner := metav1.GetControllerOf(pod); owner != nil && owner.Kind == "ReplicaSet" {
		return owner.UID
	}
	return ""
}

// isNewest reports whether the Deployment of a ReplicaSet has no later revision.
func (f *Descendants) isNewest(replicaSet types.UID) bool {
	for other, revision := range f.revisions {
		if revision > f.revisions[replicaSet] && slices.Equal(f.parents[other], f.parents[replicaSet]) {
			return false
		}
	}
	return true
}
