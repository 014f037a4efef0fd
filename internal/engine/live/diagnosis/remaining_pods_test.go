package diagnosis

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestRemainingPods(t *testing.T) {
	for name, c := range map[string]struct {
		workload, ownerKind, owner string
		phase                      corev1.PodPhase
		deleted, remains           bool
	}{
		"a pod of a Deployment":            {workload: "Deployment", ownerKind: "ReplicaSet", owner: "web-abc", remains: true},
		"a pod of another Deployment":      {workload: "Deployment", ownerKind: "ReplicaSet", owner: "web-admin-abc"},
		"a pod of a DaemonSet":             {workload: "DaemonSet", ownerKind: "DaemonSet", owner: "web", remains: true},
		"a pod of a Job of the same name":  {workload: "StatefulSet", ownerKind: "Job", owner: "web"},
		"an evicted pod":                   {workload: "StatefulSet", ownerKind: "StatefulSet", owner: "web", phase: corev1.PodFailed},
		"an ended pod that is terminating": {workload: "StatefulSet", ownerKind: "StatefulSet", owner: "web", phase: corev1.PodFailed, deleted: true, remains: true},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{Phase: c.phase}}
		pod.Labels, pod.OwnerReferences = map[string]string{"pod-template-hash": "abc"}, []metav1.OwnerReference{{Kind: c.ownerKind, Name: c.owner, Controller: new(true)}}
		if c.deleted {
			pod.DeletionTimestamp = new(metav1.Now())
		}
		if got := len(RemainingPods(object.ID{Kind: c.workload, Name: "web"}, []*corev1.Pod{pod})) == 1; got != c.remains {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
