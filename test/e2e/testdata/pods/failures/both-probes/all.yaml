# Both probes fail with the same cause.
apiVersion: apps/v1
kind: Deployment
metadata: {name: both-probes}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: both-probes}}
  template:
    metadata: {labels: {app: both-probes}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, failureThreshold: 3}
