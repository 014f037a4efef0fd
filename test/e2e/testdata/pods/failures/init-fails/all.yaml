# An init container ends with an error.
apiVersion: apps/v1
kind: Deployment
metadata: {name: init-fails}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: init-fails}}
  template:
    metadata: {labels: {app: init-fails}}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: first
          image: ${busybox}
          command: [sh, -c, "echo the schema is too new; exit 2"]
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
