# The ConfigMap of a volume does not exist.
apiVersion: apps/v1
kind: Deployment
metadata: {name: no-volume}
spec:
  minReadySeconds: 300
  selector: {matchLabels: {app: no-volume}}
  template:
    metadata: {labels: {app: no-volume}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: settings, configMap: {name: absent}}]
      containers:
        - name: main
          image: ${busybox}
          command: [sleep, "3600"]
          volumeMounts: [{name: settings, mountPath: /settings}]
