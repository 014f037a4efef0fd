# The image runs as root, which the pod forbids.
apiVersion: apps/v1
kind: Deployment
metadata: {name: root}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: root}}
  template:
    metadata: {labels: {app: root}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          securityContext: {runAsNonRoot: true}
