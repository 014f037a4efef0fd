package engine_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// awaitDenial waits until admission denies a new object with certain words.
func (r *rig) awaitDenial(manifest, words string) {
	r.Helper()
	obj := r.parse(manifest)[0]
	r.eventually("admission denies the object", func() bool {
		_, err := r.client(obj).Create(r.Context(), obj, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err != nil && strings.Contains(err.Error(), words)
	})
}

func TestAdmissionDemandsALabelOnSecretsAndLeases(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", configMap("first"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	r.create(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [secrets, leases]}]
  validations: [{expression: "has(object.metadata.labels) && 'team' in object.metadata.labels", message: words of the author}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}`)
	r.awaitDenial("{apiVersion: v1, kind: Secret, metadata: {name: probe}}", "denied request")

	s.write(configMap("second"))
	_, err := s.apply()
	r.wantError(err, "record Secret/NAMESPACE/component.c", "ValidatingAdmissionPolicy 'NAMESPACE'", "type terraform-provider-component/record")
	r.wantOmits(full(err), "words of the author", "logs of the API server")

	r.edit("Secret/component.c", `{"metadata": {"labels": {"team": "red"},
  "annotations": {"contact": "ops", "terraform-provider-component/dependencies": "former/one"}}}`)
	s.mustApply()
	r.compare("ops", r.field("Secret/component.c", "metadata.annotations.contact"))
	r.compare(0, len(r.header("c").Dependencies))
	s.mustDestroy()
}

func TestALeaseThatFillsItsQuotaStopsASecondRun(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", configMap("c"))
	_, lease, err := record.NewLease(r.engine.Access(), s.identity()).Hold(t.Context())
	r.must(err)
	defer lease.Release(t.Context())
	r.create(quotaOf("count/leases.coordination.k8s.io: '1'"))
	r.awaitDenial("{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: probe}}", "exceeded quota")
	_, err = s.apply()
	r.wantError(err, "Another run is changing the component")
	r.story("other", configMap("other")).mustApply()
}
