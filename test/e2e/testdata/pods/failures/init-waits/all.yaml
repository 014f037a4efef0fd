# An init container never ends.
apiVersion: apps/v1
kind: Deployment
metadata: {name: init-waits}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: init-waits}}
  template:
    metadata: {labels: {app: init-waits}}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: first
          image: ${busybox}
          command: [sh, -c, "echo waiting for the queue; sleep 3600"]
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
