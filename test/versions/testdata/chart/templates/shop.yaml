apiVersion: v1
kind: ConfigMap
metadata:
  name: web
  labels: {story: {{ .Release.Namespace }}}
data:
  level: info
  {{- with .Values.extra }}
  extra: {{ quote . }}
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: web
  labels: {story: {{ .Release.Namespace }}}
data:
  password: {{ b64enc "not-a-real-password" }}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  labels: {story: {{ .Release.Namespace }}}
spec:
  selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {story: {{ .Release.Namespace }}}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
      {{- with .Values.fail }}
      annotations: {cluster.test/fail: {{ . }}}
      {{- end }}
    spec:
      containers:
      - name: web
        image: registry.example/web:{{ .Values.tag }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: migrate
        image: registry.example/web:{{ .Values.tag }}
