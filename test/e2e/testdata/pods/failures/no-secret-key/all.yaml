# The Secret lacks a key.
apiVersion: apps/v1
kind: Deployment
metadata: {name: no-secret-key}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: no-secret-key}}
  template:
    metadata: {labels: {app: no-secret-key}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: no-secret-key, key: token}}}]
---
apiVersion: v1
kind: Secret
metadata: {name: no-secret-key}
