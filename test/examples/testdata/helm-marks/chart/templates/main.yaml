apiVersion: v1
kind: ConfigMap
metadata:
  name: main
data:
  step: {{ .Values.step | quote }}
