package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// onOneHostPort returns a function that gives workloads the same port of the node, which all stories share.
func onOneHostPort() func(manifest string) string {
	return strings.NewReplacer("image:", fmt.Sprintf("ports: [{containerPort: 80, hostPort: %d}], image:", 10000+rand.IntN(19000))).Replace
}

func TestAFormerWorkloadIsInTheWay(t *testing.T) {
	t.Parallel()
	onOneVolume := func(manifest string) string {
		return strings.Replace(volumeClaim, "ReadWriteOnce", "ReadWriteOncePod", 1) +
			strings.Replace(manifest, "containers:", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], containers:", 1)
	}
	for name, test := range map[string]struct {
		kind, held string
		with       func(string) string
		policy     component.NotReadyPolicy
	}{
		"it holds a port":           {kind: "DaemonSet", held: "host port", with: onOneHostPort()},
		"it holds a volume":         {kind: "Deployment", held: "PVC data", with: onOneVolume},
		"the update is rolled back": {kind: "Deployment", held: "host port", with: onOneHostPort(), policy: component.NotReadyRollsBack},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", test.with(workload("Deployment", "old", "")))
			s.component.OnNotReady = test.policy
			s.mustApply()
			s.write(test.with(workload(test.kind, "new", "")))
			said := s.timesOut("A pod of Deployment.apps/NAMESPACE/old holds the " + test.held)
			s.wantSays(said, "Not pruned until this object is ready: Deployment.apps/NAMESPACE/old.", "downtime")
			s.wantOmits(said, "ready_when")
			r.runAdvised(said)
			s.mustApply()
		})
	}
}

func TestAFormerWorkloadThatHoldsNothingKeepsServing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", workload("Deployment", "old", ""))
	s.mustApply()
	failing := func(how string) string {
		return strings.Replace(workload("Deployment", "new", ""), "{labels:", "{annotations: {cluster.test/fail: "+how+"}, labels:", 1)
	}
	s.write(failing("image-pull"))
	s.wantOmits(s.timesOut("ImagePullBackOff"), "NAMESPACE/old", "kubectl delete")
	s.write(failing("unschedulable"))
	s.wantOmits(s.timesOut("Not pruned until this object is ready: Deployment.apps/NAMESPACE/old."), "holds the", "kubectl delete")
	r.edit("Deployment.apps/old", `{"metadata": {"annotations": {"terraform-provider-component/delete-policy": "orphan"}}}`)
	s.wantOmits(s.timesOut("not scheduled"), "Not pruned")
}

func TestARollbackOfARenameStillHasTheFormerWorkload(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", workload("Deployment", "old", ""))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.component.PodFailureTimeout = time.Second
	s.mustApply()
	former := s.mustLive("Deployment.apps/old").GetUID()

	s.write(strings.Replace(workload("Deployment", "new", ""), "{labels:", "{annotations: {cluster.test/fail: image-pull}, labels:", 1))
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.compare(former, s.mustLive("Deployment.apps/old").GetUID())
}

func TestAFormerStatefulSetThatOwnsItsClaimsIsNotToBeDeleted(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	withPort := onOneHostPort()
	s := r.story("c", withPort(workload("StatefulSet", "db",
		"persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: ["+volumeClaim+"],")))
	s.mustApply()
	r.eventually("the PVC has its owner", func() bool { return len(r.mustLive("PersistentVolumeClaim/data-db-0").GetOwnerReferences()) > 0 })
	s.write(withPort(workload("Deployment", "new", "")))
	said := s.timesOut("A pod of StatefulSet.apps/NAMESPACE/db holds the host port")
	s.wantSays(said, "Kubernetes would delete its PVCs")
	s.wantOmits(said, "kubectl delete")
}
