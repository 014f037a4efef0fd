package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// databaseOf returns a StatefulSet with one pod. An image that begins with "typo" does not exist.
func databaseOf(image string) string {
	manifest := strings.Replace(workload("StatefulSet", "db", "serviceName: db,"), "registry.example/app:1", image, 1)
	if strings.HasPrefix(image, "typo") {
		return strings.Replace(manifest, "template: {metadata: {", "template: {metadata: {annotations: {cluster.test/fail: image-pull}, ", 1)
	}
	return manifest
}

// databaseImage returns the image of the pod of [databaseOf], and whether the pod is ready.
func (r *rig) databaseImage() (image string, ready bool) {
	pod := r.live("Pod/db-0")
	if pod == nil {
		return "", false
	}
	condition, _ := status.Condition(pod, "Ready")
	return pod.Object["spec"].(map[string]any)["containers"].([]any)[0].(map[string]any)["image"].(string), condition.Status == "True"
}

func TestAStatefulSetRecoversFromABadRevision(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(`
{apiVersion: v1, kind: ServiceAccount, metadata: {name: limited}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: limited},
  rules: [{apiGroups: [apps], resources: [statefulsets], verbs: ["*"]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: limited},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role,
    name: limited}, subjects: [{kind: ServiceAccount, name: limited, namespace: NAMESPACE}]}`)
	s := r.story("c", "")
	awaitPod := func(want string) {
		r.eventually("the pod has the image "+want, func() bool { image, _ := r.databaseImage(); return image == want })
	}
	mistype := func(image string) {
		s.component.Wait = component.WaitApplied
		s.write(databaseOf(image))
		_, err := s.apply()
		r.must(err)
		awaitPod(image)
		s.component.Wait = ""
	}
	wantRecovered := func(said, want string) {
		t.Helper()
		r.wantSays(said, "A stuck pod of component NAMESPACE/c was deleted", "Pod/NAMESPACE/db-0 was not ready")
		if image, ready := r.databaseImage(); image != want || !ready {
			t.Errorf("the pod has the image %q and is ready: %v, want %q", image, ready, want)
		}
	}

	// The first revision has never worked.
	mistype("typo:1")
	s.write(databaseOf("db:1"))
	wantRecovered(text(s.mustApply().Warnings), "db:1")

	// An account that may not delete pods gets the command.
	mistype("typo:2")
	limited, err := r.engine.As(r.namespace, "limited")
	r.must(err)
	s.engine, s.component.ReadyTimeout = limited, time.Second
	s.write(databaseOf("db:2"))
	var said string
	r.eventually("the error has the command", func() bool {
		_, err := s.execute(t.Context(), nil)
		if err == nil {
			t.Fatal("the apply succeeds")
		}
		said = full(err)
		return strings.Contains(said, "kubectl delete pod db-0 --namespace "+r.namespace)
	})
	r.runAdvised(said)
	awaitPod("db:2")
	s.engine, s.component.ReadyTimeout = r.engine, patience
	s.mustApply()

	// A Job ends the update without a timeout, as soon as the pod is stuck.
	s.component.OnNotReady = component.NotReadyRollsBack
	s.write(databaseOf("typo:3") + `
---
{apiVersion: batch/v1, kind: Job, metadata: {name: fails}, spec: {backoffLimit: 0,
template: {metadata: {annotations: {cluster.test/fail: exit}}, spec: {restartPolicy: Never, containers: [{name: c, image: app}]}}}}`)
	r.wire.onceBefore(func(q request) bool { return strings.Contains(q.query, "watch=true") }, func() { awaitPod("typo:3") })
	result, err := s.apply()
	r.wantError(err, "was rolled back")
	wantRecovered(text(result.Warnings), "db:2")
}
