# The cause is only in the termination message.
apiVersion: apps/v1
kind: Deployment
metadata: {name: termination-log}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: termination-log}}
  template:
    metadata: {labels: {app: termination-log}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "echo the licence has expired >/dev/termination-log; exit 3"]
