apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data: {colour: "{{ .Values.colour }}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: login
data:
  password: {{ randAlphaNum 20 | b64enc }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade"}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "registry.example/tool:1"}]
