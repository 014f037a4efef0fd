apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  DATABASE_HOST: database
  {{- range $name, $value := .Values.settings }}
  {{ $name }}: {{ $value | quote }}
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: payments
stringData:
  PAYMENTS_TOKEN: {{ .Values.token | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: {{ .Values.image | quote }}
          envFrom:
            - configMapRef:
                name: settings
            - secretRef:
                name: payments
            - secretRef:
                name: database
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
