package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// refuseReturnTo lets admission deny that a ConfigMap gets a token back, with a message that quotes the token.
func (r *rig) refuseReturnTo(token string) {
	r.Helper()
	r.create(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps]}]
  validations:
  - expression: "object.?data.token.orValue('') != '` + token + `'"
    messageExpression: "'revoked token ' + object.data.token"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}
`)
	r.eventually("admission knows the policy", func() bool {
		_, err := r.story("probe", "{apiVersion: v1, kind: ConfigMap, metadata: {name: probe}, data: {token: "+token+"}}").plan()
		return err != nil
	})
}

func TestARollbackPrintsNoFormerSecret(t *testing.T) {
	t.Parallel()
	const former = "heron-7-marsh-42"
	for name, manifest := range map[string]string{
		"of its own object":   "{apiVersion: v1, kind: ConfigMap, metadata: {name: own}, data: {token: {{ .Values.token }} }}",
		"of a patched object": configPatch("", "token: {{ .Values.token }} "),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(configMap("dns"))
			s := r.chartStory("c", manifest)
			s.component.OnNotReady = component.NotReadyRollsBack
			s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
			s.component.Sensitive = map[string]any{"token": former}
			s.mustApply()

			r.refuseReturnTo(former)
			s.anotherRun()
			s.component.Sensitive = map[string]any{"token": "crane-9-river-13"}
			s.template(manifest + "\n---\n" +
				configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
			_, err := s.execute(t.Context(), nil)

			r.wantError(err, "revoked token")
			r.wantOmits(full(err), former)
		})
	}
}
