apiVersion: v1
kind: ServiceAccount
metadata:
  name: gate
  annotations: {{ toJson .Values.serviceAccount.annotations }}
---
apiVersion: v1
kind: Service
metadata: {name: gate}
spec: {selector: {app: gate}, ports: {{ toJson .Values.service.ports }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: gate}
data:
  settings.yaml: {{ toYaml .Values.settings | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gate
  labels: {helm.sh/chart: "{{ .Chart.Name }}-{{ .Chart.Version }}"}
spec:
  replicas: {{ .Values.replicas }}
  progressDeadlineSeconds: {{ .Values.progressDeadlineSeconds | default 600 }}
  selector: {matchLabels: {app: gate}}
  template:
    metadata:
      labels: {app: gate}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      serviceAccountName: gate
      tolerations: {{ toJson .Values.tolerations }}
      containers:
        - name: gate
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          resources: {{ toJson .Values.resources }}
