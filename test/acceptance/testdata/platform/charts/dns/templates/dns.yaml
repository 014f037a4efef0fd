apiVersion: v1
kind: ServiceAccount
metadata:
  name: dns
  annotations: {{ toJson .Values.serviceAccount.annotations }}
---
apiVersion: v1
kind: Service
metadata: {name: dns}
spec: {selector: {app: dns}, ports: {{ toJson .Values.service.ports }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: dns}
data:
  settings.yaml: {{ toYaml .Values.settings | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dns
  labels: {helm.sh/chart: "{{ .Chart.Name }}-{{ .Chart.Version }}"}
spec:
  replicas: {{ .Values.replicas }}
  progressDeadlineSeconds: {{ .Values.progressDeadlineSeconds | default 600 }}
  selector: {matchLabels: {app: dns}}
  template:
    metadata:
      labels: {app: dns}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      serviceAccountName: dns
      tolerations: {{ toJson .Values.tolerations }}
      containers:
        - name: dns
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          resources: {{ toJson .Values.resources }}
