# The container never becomes ready.
apiVersion: apps/v1
kind: Deployment
metadata: {name: readiness}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: readiness}}
  template:
    metadata: {labels: {app: readiness}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
