package wait

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// blockedSet returns a StatefulSet with three pods. The last one is stuck between the revisions old and new.
func blockedSet() (*statefulSet, *corev1.Pod) {
	set := &statefulSet{appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Name: "db", UID: "set", Generation: 3},
		Spec:       appsv1.StatefulSetSpec{UpdateStrategy: appsv1.StatefulSetUpdateStrategy{Type: appsv1.RollingUpdateStatefulSetStrategyType}},
		Status:     appsv1.StatefulSetStatus{ObservedGeneration: 3, Replicas: 3, ReadyReplicas: 2, CurrentReplicas: 2, CurrentRevision: "old", UpdateRevision: "new"},
	}}
	return set, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Name: "db-2", Labels: map[string]string{appsv1.StatefulSetRevisionLabel: "bad"},
		OwnerReferences: []metav1.OwnerReference{{UID: "set", Controller: new(true)}},
	}}
}

func TestStuckPods(t *testing.T) {
	type change = func(*statefulSet, *corev1.Pod)
	revision := func(name string) change {
		return func(_ *statefulSet, p *corev1.Pod) { p.Labels[appsv1.StatefulSetRevisionLabel] = name }
	}
	partition := func(start, partition int32) change {
		return func(s *statefulSet, _ *corev1.Pod) {
			s.Spec.Ordinals = &appsv1.StatefulSetOrdinals{Start: start}
			s.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: &partition}
		}
	}
	running := []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	runs := func(_ *statefulSet, p *corev1.Pod) { p.Status.ContainerStatuses = running }
	prepares := func(_ *statefulSet, p *corev1.Pod) { p.Status.InitContainerStatuses = running }
	ready := func(_ *statefulSet, p *corev1.Pod) {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	down := func(s *statefulSet, _ *corev1.Pod) { s.Status.ReadyReplicas = 0 }
	rolledBack := func(s *statefulSet, _ *corev1.Pod) { s.Status.UpdateRevision, s.Status.UpdatedReplicas = "old", 2 }
	unobserved := func(s *statefulSet, _ *corev1.Pod) { s.Generation++ }
	onDelete := func(s *statefulSet, _ *corev1.Pod) {
		s.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	}
	unpartitioned := func(s *statefulSet, _ *corev1.Pod) {
		s.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{}
	}
	neverUpdated := func(s *statefulSet, _ *corev1.Pod) { s.Status.CurrentReplicas = 3 }
	foreign := func(_ *statefulSet, p *corev1.Pod) { p.OwnerReferences[0].UID = "other" }
	uncontrolled := func(_ *statefulSet, p *corev1.Pod) { p.OwnerReferences[0].Controller = nil }
	terminating := func(_ *statefulSet, p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} }
	for name, c := range map[string]struct {
		changes []change
		want    bool
	}{
		"a correction supersedes the revision":  {nil, true},
		"a rollback supersedes it":              {[]change{rolledBack}, true},
		"the pod runs, but is not ready":        {[]change{runs}, true},
		"the pod is ready":                      {[]change{ready}, false},
		"the pod is terminating":                {[]change{terminating}, false},
		"the controller has not seen the write": {[]change{unobserved}, false},
		"the StatefulSet is being deleted": {
			[]change{func(s *statefulSet, _ *corev1.Pod) { s.DeletionTimestamp = &metav1.Time{} }}, false,
		},
		"the status counts all pods as ready":        {[]change{func(s *statefulSet, _ *corev1.Pod) { s.Status.ReadyReplicas = 3 }}, false},
		"the pod's name has no ordinal":              {[]change{func(_ *statefulSet, p *corev1.Pod) { p.Name = "db-debug" }}, false},
		"a rolling update has no partition":          {[]change{unpartitioned}, true},
		"no pod of the first revision has started":   {[]change{revision("old"), down, neverUpdated}, true},
		"pods are replaced on request":               {[]change{onDelete}, false},
		"the partition includes the pod":             {[]change{partition(0, 2)}, true},
		"the partition excludes it":                  {[]change{partition(0, 3)}, false},
		"a partition counts from the first ordinal":  {[]change{partition(1, 2)}, false},
		"another StatefulSet controls the pod":       {[]change{foreign}, false},
		"nobody controls it":                         {[]change{uncontrolled}, false},
		"the pod has no revision":                    {[]change{revision("")}, false},
		"it has the new revision":                    {[]change{revision("new"), down}, false},
		"it has a revision that works in other pods": {[]change{revision("old")}, false},
		"nothing of the current revision starts":     {[]change{revision("old"), down}, true},
		"a pod of the current revision runs":         {[]change{revision("old"), down, runs}, false},
		"its init container runs":                    {[]change{revision("old"), down, prepares}, false},
	} {
		set, pod := blockedSet()
		for _, change := range c.changes {
			change(set, pod)
		}
		if got := len(set.stuckAmong([]*corev1.Pod{pod})) == 1; got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestAHealthyRolloutGivesNoReasonToReadPods(t *testing.T) {
	for name, status := range map[string]appsv1.StatefulSetStatus{
		"the first pod starts":  {Replicas: 1, CurrentReplicas: 1, UpdatedReplicas: 1, CurrentRevision: "new"},
		"no pod is updated yet": {Replicas: 3, ReadyReplicas: 3, CurrentReplicas: 2, CurrentRevision: "old"},
		"an updated pod starts": {Replicas: 3, ReadyReplicas: 2, CurrentReplicas: 2, UpdatedReplicas: 1, CurrentRevision: "old"},
	} {
		set, _ := blockedSet()
		status.ObservedGeneration, status.UpdateRevision = set.Generation, "new"
		set.Status = status
		if set.mayBeStuck() {
			t.Errorf("%s: the pods would be read", name)
		}
	}
}
