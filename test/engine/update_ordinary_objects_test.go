package engine_test

import (
	"strings"
	"testing"
)

// Of ordinary objects the server keeps everything that a manifest says.
func TestOrdinaryObjectsAreKept(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	said := text(r.story("c", `
apiVersion: apps/v1
kind: Deployment
metadata: {name: d, annotations: {a: "1"}}
spec:
  replicas: 0
  selector: {matchLabels: {app: d}}
  strategy: {rollingUpdate: {maxSurge: 50%}}
  template:
    metadata: {labels: {app: d}, creationTimestamp: null}
    spec:
      securityContext: {}
      hostAliases: [{ip: "2001:db8:0::1", hostnames: [a]}]
      volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t}}]}}, {name: e, emptyDir: {sizeLimit: 1000Mi}}]
      containers:
      - {name: c, image: i, args: [a], resources: {limits: {cpu: 1000m, memory: 1.7Gi}}, ports: [{containerPort: 80}],
          env: [{name: A}, {name: B, value: ""}]}
---
{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {ports: [{port: 80, targetPort: http, name: a}, {port: 81, name: b}],
  selector: {a: b}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: n},
  spec: {podSelector: {}, ingress: [{from: [], ports: [{port: 80}]}, {}], policyTypes: []}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h},
  spec: {maxReplicas: 3, scaleTargetRef: {kind: Deployment, name: d, apiVersion: apps/v1},
    metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1000m}}}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: x}, stringData: {a: b}, data: {c: ZA==}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: l}, spec: {renewTime: "2024-01-01T01:00:00.000000+01:00"}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b}, spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}}
`).mustPlan().Checked.Warnings)
	if strings.Contains(said, "will differ from") {
		t.Errorf("the plan says:\n%s", said)
	}
}
