# The image lacks the program.
apiVersion: apps/v1
kind: Deployment
metadata: {name: no-command}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: no-command}}
  template:
    metadata: {labels: {app: no-command}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [/bin/absent]
