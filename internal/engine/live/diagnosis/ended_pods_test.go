package diagnosis

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestWhichEndedPodsCount(t *testing.T) {
	const evicted = "phase: Failed, reason: Evicted, containerStatuses: [{name: c, restartCount: 1, state: {terminated: {exitCode: 137}}}]"
	type pod struct{ ownerKind, owner, status string }
	for name, test := range map[string]struct {
		pods        []pod // the oldest first
		want, cause string
	}{
		"an evicted pod has a successor":   {[]pod{{"ReplicaSet", "new", evicted}, {"ReplicaSet", "new", "phase: Running"}}, "p1", "NotReady"},
		"the newest ReplicaSet has no pod": {[]pod{{"ReplicaSet", "old", evicted}}, "", "NotReady"},
		"all its pods have ended":          {[]pod{{"ReplicaSet", "new", evicted}, {"ReplicaSet", "new", evicted}, {"ReplicaSet", "old", evicted}}, "p1", "Evicted"},
		"a Job has tried again":            {[]pod{{"Job", "top", evicted}, {"Job", "top", "phase: Running"}}, "p0 p1", "Evicted"},
	} {
		var objects []*unstructured.Unstructured
		for uid, revision := range map[string]int{"old": 9, "new": 10} {
			objects = append(objects, parsed[*unstructured.Unstructured](t, fmt.Sprintf(`{apiVersion: apps/v1, kind: ReplicaSet,
  metadata: {uid: %s, annotations: {deployment.kubernetes.io/revision: "%d"}, ownerReferences: [{uid: top}]}}`, uid, revision)))
		}
		for i, p := range test.pods {
			objects = append(objects, parsed[*unstructured.Unstructured](t, fmt.Sprintf(`{apiVersion: v1, kind: Pod,
  metadata: {name: p%d, uid: p%[1]d, creationTimestamp: "202%[1]d-01-01T00:00:00Z", ownerReferences: [{kind: %s, uid: %s, controller: true}]},
  status: {%s}}`, i, p.ownerKind, p.owner, p.status)))
		}
		family := DescendantsOf(objects)
		var names []string
		for _, p := range family.PodsOf("top") {
			names = append(names, p.Name)
		}
		cause := culpritAmong([]Unready{{UID: "top", Live: objects[0]}}, map[string]*Descendants{"": family}).Reason
		if strings.Join(names, " ") != test.want || cause != test.cause {
			t.Errorf("%s: got %v with the cause %s", name, names, cause)
		}
		family.warnings = []corev1.Event{{InvolvedObject: corev1.ObjectReference{UID: "p0"}, Message: "low on memory"}}
		if len(family.EventLines("top", time.Now(), nil)) != 1 {
			t.Errorf("%s: the event of the ended pod is missing", name)
		}
	}
}

func TestPodCauseNamesAnEvictedPodOnlyWithoutASuccessor(t *testing.T) {
	const owned = "{metadata: {name: p, ownerReferences: [{kind: ReplicaSet, uid: set, controller: true}]}, status: "
	evicted := parsed[*corev1.Pod](t, owned+"{phase: Failed, reason: Evicted}}")
	running := parsed[*corev1.Pod](t, owned+"{phase: Running}}")
	for want, pods := range map[string][]*corev1.Pod{"pod p: Evicted": {evicted}, "": {evicted, running}} {
		if got := PodCause(pods); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
