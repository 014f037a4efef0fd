apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: {{ .Release.Namespace }}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
# Like a database, the server locks its volume, and needs some time to end. It notes both in a journal.
# The selector contains the release, so each release recreates the workload.
apiVersion: apps/v1
kind: {{ .Values.kind }}
metadata:
  name: {{ .Values.name }}
  annotations: {terraform-provider-component/update-policy: recreate-if-immutable}
spec:
  {{- if eq .Values.kind "StatefulSet" }}
  serviceName: server
  {{- else }}
  strategy: {type: Recreate}
  {{- end }}
  selector: {matchLabels: {app: {{ .Values.name }}, release: {{ .Values.release }}}}
  template:
    metadata: {labels: {app: {{ .Values.name }}, release: {{ .Values.release }}}}
    spec:
      containers:
        - name: main
          image: {{ .Values.busybox }}
          command:
            - sh
            - -c
            - |
              note() { echo "{{ .Values.release }} $1" >>/data/journal; }
              trap 'ending=true' TERM
              if mkdir /data/lock; then note locks; else note "finds the volume locked"; fi
              httpd -p 8080
              until [ "$ending" ]; do sleep 1; done
              sleep 12
              note unlocks
              rmdir /data/lock
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}]
        {{- if eq .Values.release "broken" }}
        # The server still holds its lock when the rollback begins.
        - {name: exporter, image: {{ quote .Values.busybox }}, command: ["false"], readinessProbe: {tcpSocket: {port: 9090}}}
        {{- end }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
