apiVersion: v1
kind: ServiceAccount
metadata:
  name: store
  annotations: {{ toJson .Values.serviceAccount.annotations }}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, ports: {{ toJson .Values.service.ports }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: store}
data:
  settings.yaml: {{ toYaml .Values.settings | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: store
  labels: {helm.sh/chart: "{{ .Chart.Name }}-{{ .Chart.Version }}"}
spec:
  replicas: {{ .Values.replicas }}
  progressDeadlineSeconds: {{ .Values.progressDeadlineSeconds | default 600 }}
  selector: {matchLabels: {app: store}}
  template:
    metadata:
      labels: {app: store}
      annotations: {checksum: "{{ sha256sum .Values.token }}"}
    spec:
      serviceAccountName: store
      tolerations: {{ toJson .Values.tolerations }}
      containers:
        - name: store
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          resources: {{ toJson .Values.resources }}
          envFrom: [{secretRef: {name: store}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: store}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: store}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: store}
data:
  token: {{ b64enc .Values.token }}
  password: {{ dig "data" "password" (randAlphaNum 24 | b64enc) (lookup "v1" "Secret" .Release.Namespace "store") }}
