{{- $own := printf "%s-tenant" .Release.Namespace }}
apiVersion: v1
kind: Namespace
metadata: {name: {{ $own }}}
---
apiVersion: {{ .Release.Namespace }}.example.com/v2
kind: Database
metadata: {name: orders, namespace: {{ $own }}}
spec: {capacity: 10, storageClass: {{ .Release.Namespace }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: queue, namespace: {{ $own }}}
spec:
  serviceName: queue
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .Values.busybox }}
          command: [sleep, "3600"]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: {{ .Release.Namespace }}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
