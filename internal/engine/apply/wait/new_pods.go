package wait

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// newPods returns the pods of the latest revision of a workload of the component. It returns none if it
// cannot tell, because the pods of a former revision may be failing for the reason that the apply corrects.
func newPods(ctx context.Context, s *session.Access, t *Target) []*corev1.Pod {
	live := t.last
	// The object does not exist, or belongs to somebody else.
	if live == nil || t.isAwaitedOrPatched() {
		return nil
	}

	if t.Change.ID.GroupKind() == object.PodKind {
		pod := new(corev1.Pod)
		err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, pod)
		// After a change of its image, the status of a pod still describes the former one for a while.
		if err != nil || t.Change.Action() == decide.Update {
			return nil
		}
		return []*corev1.Pod{pod}
	}

	owner, selector := latestRevision(ctx, s, live)
	if owner == nil {
		return nil
	}

	pods, _ := diagnosis.ListPods(ctx, s, live.GetNamespace(), selector) // The explanation reports missing permissions.
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return !metav1.IsControlledBy(pod, owner) })
}

// latestRevision returns the controller of a workload's newest pods, and their selector. The controller is
// nil if there are no such pods yet.
func latestRevision(
	ctx context.Context, s *session.Access, live *unstructured.Unstructured,
) (metav1.Object, string) {
	kind := live.GroupVersionKind().GroupKind()
	selector := diagnosis.SelectorOf(live)
	observed, _, _ := unstructured.NestedInt64(live.Object, "status", "observedGeneration")

	switch {
	case kind == object.JobKind:
		// A Job has no revisions, and no observedGeneration for the next case.
		return live, selector
	case kind.Group != appsv1.GroupName || observed < live.GetGeneration():
		// It is no workload, or its status still describes the former spec.
		return nil, ""
	case kind == object.StatefulSetKind:
		revision, _, _ := unstructured.NestedString(live.Object, "status", "updateRevision")
		return live, selector + "," + appsv1.StatefulSetRevisionLabel + "=" + revision
	case kind == object.DaemonSetKind:
		return live, selector + ",pod-template-generation=" + live.GetAnnotations()[appsv1.DeprecatedTemplateGeneration]
	}

	// The pods of a Deployment belong to the ReplicaSet with the same revision annotation. With the strategy
	// Recreate, the Deployment names its former revision until the pods of that are gone.
	if updated, _, _ := unstructured.NestedInt64(live.Object, "status", "updatedReplicas"); updated == 0 {
		return nil, ""
	}

	sets, _ := s.ProviderCluster().ListMetadata(ctx, replicaSetType, live.GetNamespace(), selector)
	for i := range sets {
		if isLatestReplicaSet(&sets[i], live) {
			return &sets[i], selector
		}
	}
	return nil, ""
}

func isLatestReplicaSet(set, deployment metav1.Object) bool {
	const revision = diagnosis.RevisionAnnotation
	hasSameRevision := set.GetAnnotations()[revision] == deployment.GetAnnotations()[revision]
	return metav1.IsControlledBy(set, deployment) && hasSameRevision
}

var replicaSetType = object.Type{
	GVK:        appsv1.SchemeGroupVersion.WithKind("ReplicaSet"),
	Resource:   appsv1.SchemeGroupVersion.WithResource("replicasets"),
	Namespaced: true,
}
