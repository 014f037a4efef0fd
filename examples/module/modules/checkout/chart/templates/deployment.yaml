apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
      annotations:
        checksum/password: {{ .Values.password | sha256sum | quote }}
    spec:
      containers:
        - name: web
          image: nginx:1.28
          env:
            - name: SHOP_URL
              value: {{ .Values.shopURL | quote }}
          envFrom:
            - secretRef:
                name: shop
