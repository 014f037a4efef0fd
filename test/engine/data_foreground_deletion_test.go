package engine_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// olderThanItsPolicy applies a server, and then lets admission deny each update of it. The story's next manifest
// meets the policy, and needs a recreation.
func olderThanItsPolicy(t *testing.T) *story {
	t.Helper()
	server := uploadsClaim + serverOn("db", "uploads")
	s := newRig(t).story("c", server)
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.mustApply()
	s.denyUpdatesOf("Deployment.apps/db")
	s.write(withOtherSelector(server))
	return s
}

// denyUpdatesOf installs a policy against all workloads and ReplicaSets with the selector app: db, and without a team.
func (r *rig) denyUpdatesOf(id string) {
	r.Helper()
	r.create(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments, replicasets, statefulsets]}]
  validations: [{expression: "object.spec.selector.matchLabels.app != 'db' || 'team' in object.metadata.labels"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}
`)
	r.eventually("admission knows the policy", func() bool {
		live := r.mustLive(id)
		_, err := r.client(live).Update(r.Context(), live, metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
		return err != nil && strings.Contains(err.Error(), "denied")
	})
}

// beyondPatience is longer than the provider waits before it repeats a deletion.
const beyondPatience = 8 * time.Second

func TestAPolicyBlocksNoDeletionInTheForeground(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	outlasts := func(s *story) string {
		s.component.ReadyTimeout = beyondPatience
		_, err := s.apply()
		s.wantError(err, "still terminating")
		s.component.ReadyTimeout = patience
		return full(err)
	}
	for name, first := range map[string]func(s *story){
		"a recreation":  func(*story) {},
		"a replacement": func(s *story) { s.deleteUnplanned() },
		"a pod outlasts the first run": func(s *story) {
			pod, release := s.holdPod()
			said := outlasts(s)
			s.wantSays(said, pod+" (node node-1)", "grace period of 30s, so set ready_timeout")
			s.wantOmits(said, "kubectl")
			release()
			// The first plan has named the deletion that the next apply repeats.
			s.unannounced = []string{s.place("Deployment.apps/NAMESPACE/db")}
		},
		"pods cannot be listed": func(s *story) {
			s.failing(http.StatusForbidden, listOf("pods"))
			said := outlasts(s)
			s.eventually("the pod is gone", func() bool { return len(s.pods("db")) == 0 })
			s.runAdvised(said)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := olderThanItsPolicy(t)
			before := s.volumesByClaim()
			await := s.watchHolders("uploads")
			first(s)
			s.mustApply()
			await(2)
			s.compare(before, s.volumesByClaim())
		})
	}
}

// The timeout ends before the provider repeats the deletion.
func TestAdviceForAWorkloadThatOutlastsItsPods(t *testing.T) {
	t.Parallel()
	const id = "Deployment.apps/NAMESPACE/db"
	s := olderThanItsPolicy(t)
	inForeground := metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationForeground)}
	s.must(s.client(s.mustLive(id)).Delete(s.Context(), "db", inForeground))
	s.eventually("the pod is gone", func() bool { return len(s.pods("db")) == 0 })
	s.runAdvised(s.timesOut("its pods are gone, but it still has the finalizer foregroundDeletion"))
	s.compare(true, s.live(id) == nil)
	s.mustApply()
}

func TestAPolicyRefusesTheReplacementOfASetThatOwnsItsClaims(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith(deletesWithSet))
	s.mustApply()
	s.awaitOwner("data-db-0")
	before := s.volumesByClaim()
	s.denyUpdatesOf(dbSet)
	_, err := s.runDeletion(s.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
	s.wantError(err, "denied")

	s.write(strings.Replace(dbWith(deletesWithSet), "name: db", "name: db, labels: {team: shop}", 1))
	s.mustApply()
	s.deleteUnplanned()
	s.mustApply()
	s.compare(before, s.volumesByClaim())
}

// The guard for data checks each deletion of a StatefulSet, and this plan names no claim.
func TestTheRepeatedDeletionOfAStatefulSetKeepsItsClaims(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith(""))
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.mustApply()
	before := s.volumesByClaim()
	s.denyUpdatesOf(dbSet)
	s.write(withOtherSelector(dbWith("")))
	s.mustApply()
	s.compare(before, s.volumesByClaim())
}

func TestAPlainApplyEndsTheOutageOfAStuckReplacement(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", setWithClaims("db"))
	s.mustApply()
	pod, release := s.holdPod()
	s.write(setWithClaims("db") + workload("Deployment", "web", ""))
	s.mustApply()
	var err error
	s.eventually("the timeout ends the wait for the pod", func() bool {
		_, err = s.runDeletion(s.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: 3 * time.Second})
		return strings.Contains(full(err), "still terminating: "+pod)
	})
	s.wantError(err, "The whole component is down", "apply without -replace")
	s.compare(true, s.live("Deployment.apps/web") == nil)

	s.timesOut("still terminating: " + pod)
	s.eventually("the other workload runs", func() bool { return s.rolledOut("Deployment.apps/web") })
	release()
	s.mustApply()
}
