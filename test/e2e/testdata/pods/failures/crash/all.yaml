# The server ends with an error.
apiVersion: apps/v1
kind: Deployment
metadata: {name: crash}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: crash}}
  template:
    metadata: {labels: {app: crash}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "echo the port is not set; exit 1"]
