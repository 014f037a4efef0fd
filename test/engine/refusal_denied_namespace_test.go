package engine_test

import "testing"

func TestADeniedNamespaceLeadsToTheRecipe(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE-new}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [namespaces]}]
  validations: [{expression: "'team' in object.metadata.labels", message: add the label team}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}`)
	r.awaitDenial("{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-new}}", "add the label team")

	forRecord := r.story("c", configMap("x"))
	forRecord.component.Namespace = r.place("NAMESPACE-new")
	forObject := r.story("d", configMap("x, namespace: NAMESPACE-new"))

	for _, s := range []*story{forRecord, forObject} {
		_, err := s.apply()
		r.wantError(err, "Admission denies a new namespace", "add the label team", "Label a chart's namespace")
		r.wantOmits(full(err), "logs of the API server")
	}
}
