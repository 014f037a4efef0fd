package acceptance

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// A restore from a backup can lose the managedFields, and a reader has no dry run that would show the defaults.
func TestAccReaderTellsDefaultsFromEditsWithoutManagedFields(t *testing.T) {
	s := newStory(t, "reader-defaults")
	s.files(`
-- manifests/app.yaml --
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 0
  minReadySeconds: 0
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: registry.example/db:1
        resources: {requests: {cpu: 0.5}}
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {}}], ports: [{port: 5432}]}]
`)
	s.component()
	s.apply()
	s.under(readerPlans, 0, footprint{clusterWide: true, kinds: []schema.GroupResource{
		appsv1.Resource("statefulsets"), networkingv1.Resource("networkpolicies"),
	}})
	const database, policy = "StatefulSet.apps/NAMESPACE/db", "NetworkPolicy.networking.k8s.io/NAMESPACE/db"
	s.dropManagers(database)
	s.dropManagers(policy)
	s.expectEmptyPlan()

	everyPod := map[string]any{"podSelector": map[string]any{}, "namespaceSelector": map[string]any{}}
	opened := map[string]any{"from": []any{everyPod}, "ports": []any{map[string]any{"port": int64(5432)}}}
	s.set(policy, []any{opened}, "spec", "ingress")
	s.setImageBy(unknownManager, database)
	s.expectSays(s.apply(), "namespaceSelector", "registry.example/hotfix:1")
	s.destroy()
}
