# The Job has used up its attempts.
apiVersion: batch/v1
kind: Job
metadata: {name: job-backoff}
spec:
  backoffLimit: 0
  template:
    metadata: {labels: {app: job-backoff}}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "echo the table exists; exit 4"]
