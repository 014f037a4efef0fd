package engine_test

import "testing"

func TestOnlyAdmissionIsBlamedForAReplacedZero(t *testing.T) {
	t.Parallel()
	const zeros = `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80, targetPort: 0}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {securityContext: {runAsUser: 0}, containers: [{name: x, image: x, readinessProbe:
    {tcpSocket: {port: 80}, timeoutSeconds: 0, periodSeconds: 0, successThreshold: 0, failureThreshold: 0}}]}}}}`
	for field, pointer := range map[string]string{
		"runAsUser": "/spec/template/spec/securityContext/runAsUser",
		"replicas":  "/spec/replicas",
	} {
		t.Run(field, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", zeros)
			s.wantNoWarning()

			s.mutate("CREATE", "deployments", pointer, "2")
			s.anotherRun()
			warned := s.planWarnings()
			s.wantSays(warned, "will differ from its manifest", field)
			s.wantOmits(warned, "targetPort", "readinessProbe")
		})
	}
}
