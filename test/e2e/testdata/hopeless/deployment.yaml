apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: state, emptyDir: {}}]
      containers:
        - name: main
          image: ${jsonencode(image)}
          command: [sh, -c, ${jsonencode(script)}]
          volumeMounts: [{name: state, mountPath: /state}]
          readinessProbe: {exec: {command: [test, -e, /ready]}, periodSeconds: 2}
