apiVersion: v1
kind: Secret
metadata: {name: database}
stringData:
  PASSWORD: {{ randAlphaNum 20 | quote }}
---
# It serves the files on its volume. Like a real database, it keeps the password of its first start.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .Values.busybox }}
          command:
            - sh
            - -ec
            - |
              [ "$RELEASE" != broken ] || { echo "this release cannot read the tables"; exit 1; }
              [ -f /data/users ] || { mkdir -p /data/tables; echo "/:admin:$PASSWORD" >/data/users; }
              exec httpd -f -p 8080 -c /data/users -h /data/tables
          env: [{name: RELEASE, value: {{ quote .Values.release }}}]
          envFrom: [{secretRef: {name: database}}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: {{ .Release.Namespace }}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
