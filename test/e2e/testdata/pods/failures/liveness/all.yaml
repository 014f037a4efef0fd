# The liveness probe kills the container.
apiVersion: apps/v1
kind: Deployment
metadata: {name: liveness}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: liveness}}
  template:
    metadata: {labels: {app: liveness}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          livenessProbe: {exec: {command: [sh, -c, "echo the loop is stuck; exit 1"]}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 1}
