# The container exceeds its memory limit.
apiVersion: apps/v1
kind: Deployment
metadata: {name: memory}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: memory}}
  template:
    metadata: {labels: {app: memory}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "sleep 2; exec dd if=/dev/zero of=/dev/null bs=200M count=1"]
          resources: {limits: {memory: 32Mi}}
