apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      {{- if eq .Values.tag "missing" }}
      annotations: {cluster.test/fail: image-pull}
      {{- end }}
    spec:
      containers: [{name: web, image: "registry.example/web:{{ .Values.tag }}"}]
