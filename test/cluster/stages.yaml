# What the simulated kubelet does, as stages of kwok: when (selector, delay) and which status a
# pod then gets (PodStatus, in podstatus.go). No two stages of a kind match the same object.

# A pod that is to run does so at once.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-start
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [image-pull, exit, crash-loop, not-ready]}
    - {key: '.metadata.annotations["cluster.test/ready-after"]', operator: DoesNotExist}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "ready" . }}'}
---
# One that is to become ready late runs and is not ready.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-start-unready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [image-pull, exit, crash-loop, not-ready]}
    - {key: '.metadata.annotations["cluster.test/ready-after"]', operator: Exists}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "unready" . }}'}
---
# A pod that runs becomes ready, unless it is to fail. This is also how a pod recovers whose
# annotation was taken away.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-ready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: '.status.conditions[] | select(.type == "Ready") | .status', operator: NotIn, values: ['True']}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [image-pull, exit, crash-loop, not-ready]}
  delay:
    durationFrom: {jq: {expression: '.metadata.annotations["cluster.test/ready-after"]'}}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "ready" . }}'}
---
# What is not to run forever completes.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-complete
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: '.status.conditions[] | select(.type == "Ready") | .status', operator: In, values: ['True']}
    - {key: .spec.restartPolicy, operator: NotIn, values: [Always]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [image-pull, exit, crash-loop, not-ready]}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "completed" . }}'}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-not-ready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: In, values: [not-ready]}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "unready" . }}'}
  - apply: {template: '{{ PodEvent "Unhealthy" . }}'}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-image-pull
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '.status.containerStatuses[0].state', operator: DoesNotExist}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: In, values: [image-pull]}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "image-pull" . }}'}
  - apply: {template: '{{ PodEvent "Failed" . }}'}
---
# Restarts go on, each after twice the time, from 250 ms up to a minute: 40 times as fast as a
# kubelet does it.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-crash-loop
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending, Running]}
    - {key: .spec.restartPolicy, operator: NotIn, values: [Never]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: In, values: [exit, crash-loop]}
  delay:
    durationFrom:
      jq:
        expression: >-
          [.status.initContainerStatuses[]?.restartCount, .status.containerStatuses[]?.restartCount] | max // 0
          | if . == 0 then "0s" else "\([pow(2; .) * 125, 60000] | min)ms" end
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "crash-loop" . }}'}
  - apply: {template: '{{ PodEvent "BackOff" . }}'}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-fail
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending, Running]}
    - {key: .spec.restartPolicy, operator: In, values: [Never]}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: In, values: [exit, crash-loop]}
  delay:
    durationFrom: {jq: {expression: '.metadata.annotations["cluster.test/ready-after"]'}}
  steps:
  - patch: {root: status, subresource: status, type: merge, template: '{{ PodStatus "failed" . }}'}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-delete
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: Exists}
  delay:
    durationFrom: {jq: {expression: '.metadata.annotations["cluster.test/gone-after"]'}}
  steps:
  - delete: true
---
# The volume that a claim asks for; the controller manager binds the two. A late event runs the stage again,
# and kwok would then overwrite the volume. The API server ignores the UID in a create, and refuses it in a patch.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: claim-provision
spec:
  resourceRef: {apiGroup: v1, kind: PersistentVolumeClaim}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .spec.storageClassName, operator: In, values: [standard]}
    - {key: .spec.volumeName, operator: DoesNotExist}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [pending]}
  steps:
  - apply:
      template: |
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: pvc-{{ .metadata.uid }}
          uid: only-create
          annotations:
            pv.kubernetes.io/provisioned-by: cluster.test/volume
        spec:
          accessModes: {{ .spec.accessModes | toJson }}
          capacity: {{ .spec.resources.requests | toJson }}
          persistentVolumeReclaimPolicy: Delete
          storageClassName: {{ .spec.storageClassName }}
          volumeMode: {{ .spec.volumeMode }}
          claimRef:
            apiVersion: v1
            kind: PersistentVolumeClaim
            name: {{ .metadata.name }}
            namespace: {{ .metadata.namespace }}
            uid: {{ .metadata.uid }}
          hostPath:
            path: /none/{{ .metadata.uid }}
---
# A claim of the other class gets its volume when the scheduler has chosen a node for its first pod.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: claim-provision-late
spec:
  resourceRef: {apiGroup: v1, kind: PersistentVolumeClaim}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .spec.storageClassName, operator: In, values: [late]}
    - {key: '.metadata.annotations["volume.kubernetes.io/selected-node"]', operator: Exists}
    - {key: .spec.volumeName, operator: DoesNotExist}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [pending]}
  steps:
  - apply:
      template: |
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: pvc-{{ .metadata.uid }}
          uid: only-create
          annotations:
            pv.kubernetes.io/provisioned-by: cluster.test/volume
        spec:
          accessModes: {{ .spec.accessModes | toJson }}
          capacity: {{ .spec.resources.requests | toJson }}
          persistentVolumeReclaimPolicy: Delete
          storageClassName: {{ .spec.storageClassName }}
          volumeMode: {{ .spec.volumeMode }}
          claimRef:
            apiVersion: v1
            kind: PersistentVolumeClaim
            name: {{ .metadata.name }}
            namespace: {{ .metadata.namespace }}
            uid: {{ .metadata.uid }}
          hostPath:
            path: /none/{{ .metadata.uid }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: volume-delete
spec:
  resourceRef: {apiGroup: v1, kind: PersistentVolume}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .spec.storageClassName, operator: In, values: [standard, late]}
    - {key: .spec.persistentVolumeReclaimPolicy, operator: In, values: [Delete]}
    - {key: .status.phase, operator: In, values: [Released]}
  steps:
  - delete: true
---
# The address that a cloud's load balancer would give.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: service-load-balancer
spec:
  resourceRef: {apiGroup: v1, kind: Service}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .spec.type, operator: In, values: [LoadBalancer]}
    - {key: '.status.loadBalancer.ingress[0]', operator: DoesNotExist}
    - {key: '.metadata.annotations["cluster.test/fail"]', operator: NotIn, values: [pending]}
  steps:
  - patch:
      root: status
      subresource: status
      template: |
        loadBalancer:
          ingress:
          - ip: 203.0.113.10
            ipMode: VIP
---
# The node is created ready. These two keep it so.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-heartbeat
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
    - {key: '.status.conditions[] | select(.type == "Ready") | .status', operator: In, values: ['True']}
  delay:
    durationMilliseconds: 300000
  steps:
  - patch: {root: status, subresource: status, template: '{{ NodeStatus }}'}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-recover
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
    - {key: '.status.conditions[] | select(.type == "Ready") | .status', operator: NotIn, values: ['True']}
  steps:
  - patch: {root: status, subresource: status, template: '{{ NodeStatus }}'}
