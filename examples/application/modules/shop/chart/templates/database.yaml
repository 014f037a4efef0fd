apiVersion: v1
kind: Secret
metadata:
  name: database
  annotations:
    terraform-provider-component/apply-order: "-2"
stringData:
  # The provider generates it once, and keeps it.
  POSTGRES_PASSWORD: {{ randAlphaNum 24 | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: database
  annotations:
    terraform-provider-component/apply-order: "-2"
spec:
  clusterIP: None
  selector:
    app: database
  ports:
    - port: 5432
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Values.database.name }}
  annotations:
    terraform-provider-component/apply-order: "-2"
spec:
  serviceName: database
  selector:
    matchLabels:
      app: database
  template:
    metadata:
      labels:
        app: database
    spec:
      containers:
        - name: postgres
          image: postgres:18
          envFrom:
            - secretRef:
                name: database
          readinessProbe:
            exec:
              command: [pg_isready, --host, 127.0.0.1]
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ .Values.database.size }}
