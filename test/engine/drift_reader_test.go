package engine_test

import "testing"

func TestAReaderSeesWhatALostRevisionOfHelmHasWritten(t *testing.T) {
	s := newHelmRelease(t, "helm3", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0,
  selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: x, env: [{name: TAG, value: "{{ .Values.tag }}"}],
  image: "app:{{ .Values.tag | default 1 }}"}],
  tolerations: [{{ if .Values.tag }} {operator: Exists} {{ end }}], nodeSelector: { {{ if .Values.tag }} disk: ssd {{ end }} }}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {policyTypes: []}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: other},
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: other}, maxReplicas: 2, metrics: []}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIPs: [], ipFamilies: [], ports: [{port: 80}]}}`)
	s.must(s.upgrade())
	s.must(s.upgrade("--set", "tag=2"))
	s.remove("Secret/sh.helm.release.v1.c.v2")
	s.engine = s.onlyReading()
	s.importIt()
	details := s.plannedDetails()
	s.wantSays(details, `"app:2" -> "app:1"`, `"2" -> ""`, "tolerations", "nodeSelector")
	s.wantOmits(details, "policyTypes", "clusterIPs", "ipFamilies", "metrics")
}

func TestAReadersGuessEmptiesNoPlan(t *testing.T) {
	t.Parallel()
	const id = "NetworkPolicy.networking.k8s.io/web"
	s := newRig(t).story("c", "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {ingress: [{ports: [{port: 80}]}]}}")
	s.mustApply()
	s.edit(id, `{"metadata": {"managedFields": [{}]}}`)
	s.engine = s.readingEverything()
	s.compare(true, s.mustPlan().NothingToDo)
	s.edit(id, `{"spec": {"ingress": [{"ports": [{"port": 80, "endPort": 9000}]}]}}`)
	s.wantSays(s.plannedDetails(), "endPort")
	s.anotherRun()
	s.wantSays(s.plannedDetails(), "endPort")
}
