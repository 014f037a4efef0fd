# The server ends without an error.
apiVersion: apps/v1
kind: Deployment
metadata: {name: exit-zero}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: exit-zero}}
  template:
    metadata: {labels: {app: exit-zero}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "echo going into the background"]
