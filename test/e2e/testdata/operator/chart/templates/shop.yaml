{{- if .Values.capacity }}
apiVersion: {{ .Release.Namespace }}.example.com/v2
kind: Database
metadata: {name: orders}
spec:
  capacity: {{ .Values.capacity }}
---
# Its pod cannot start before the operator has created the Secret of the Database.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: main
          image: {{ .Values.busybox }}
          command: [sleep, "3600"]
          envFrom: [{secretRef: {name: orders-login}}]
{{- end }}
