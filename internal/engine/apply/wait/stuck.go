package wait

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// statefulSet is a live StatefulSet. The zero value has no stuck pods.
type statefulSet struct{ appsv1.StatefulSet }

// statefulSetOf returns the zero value for nil and for other kinds.
func statefulSetOf(live *unstructured.Unstructured) *statefulSet {
	if live == nil || live.GroupVersionKind().GroupKind() != object.StatefulSetKind {
		return new(statefulSet)
	}

	set := new(statefulSet)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &set.StatefulSet); err != nil {
		return new(statefulSet)
	}
	return set
}

// mayBeStuck reports whether the status leaves room for a stuck pod. Only then are the pods worth reading.
func (s *statefulSet) mayBeStuck() bool {
	reported := s.Status
	// With OnDelete, the user decides when a pod is replaced.
	rolls := s.Spec.UpdateStrategy.Type == appsv1.RollingUpdateStatefulSetStrategyType && s.DeletionTimestamp == nil
	// An outdated status does not name the latest revision.
	isOutdated := reported.ObservedGeneration < s.Generation
	allReady := reported.ReadyReplicas >= reported.Replicas
	if !rolls || isOutdated || allReady {
		return false
	}

	// Count the pods whose revision may be abandoned. That excludes the update revision, and also the current one as
	// long as any pod is ready. If both are the same, their pods must not be subtracted twice.
	suspects := reported.Replicas - reported.UpdatedReplicas
	if reported.CurrentRevision != reported.UpdateRevision && reported.ReadyReplicas > 0 {
		suspects -= reported.CurrentReplicas
	}
	return suspects > 0
}

// stuckAmong returns the unready pods of revisions that were superseded before they were rolled out.
//
// A StatefulSet updates a pod only when that pod is ready. So the pod of a bad revision stays after a
// correction or a rollback, until somebody deletes it.
func (s *statefulSet) stuckAmong(pods []*corev1.Pod) []*corev1.Pod {
	if !s.mayBeStuck() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		staysUnready := pod.DeletionTimestamp == nil && !status.IsPodReady(pod)
		isStuck := s.mayUpdate(pod) && staysUnready && s.hasAbandoned(pod)
		return !isStuck
	})
}

// mayUpdate reports whether the StatefulSet controls a pod, and its partition includes the pod. A partition counts
// from the first ordinal.
func (s *statefulSet) mayUpdate(pod *corev1.Pod) bool {
	first := 0
	if s.Spec.Ordinals != nil {
		first = int(s.Spec.Ordinals.Start)
	}
	if rolling := s.Spec.UpdateStrategy.RollingUpdate; rolling != nil && rolling.Partition != nil {
		first += int(*rolling.Partition)
	}

	ordinal, err := strconv.Atoi(strings.TrimPrefix(pod.Name, s.Name+"-"))
	return err == nil && ordinal >= first && metav1.IsControlledBy(pod, s)
}

// hasAbandoned reports whether the revision of a pod is superseded and unfinished.
func (s *statefulSet) hasAbandoned(pod *corev1.Pod) bool {
	switch pod.Labels[appsv1.StatefulSetRevisionLabel] {
	case "", s.Status.UpdateRevision:
		// The revision is unknown, or a new pod would get the same one.
		return false
	case s.Status.CurrentRevision:
		// The current revision has usually worked, and its unready pod may be recovering its data. But the first
		// revision of a StatefulSet is the current one even if it has never worked. So the pod only counts if no
		// replica is ready, and none of its containers runs.
		return s.Status.ReadyReplicas == 0 && !runsContainers(pod)
	}
	// The pod is from an update in between, such as the one with a wrong image that the user has now corrected.
	return true
}

func runsContainers(pod *corev1.Pod) bool {
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	return slices.ContainsFunc(containers, func(c corev1.ContainerStatus) bool { return c.State.Running != nil })
}
