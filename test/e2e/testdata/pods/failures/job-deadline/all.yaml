# Kubernetes deletes the pod at the deadline of the Job.
apiVersion: batch/v1
kind: Job
metadata: {name: job-deadline}
spec:
  activeDeadlineSeconds: 45
  template:
    metadata: {labels: {app: job-deadline}}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: ${busybox}
          command: [sh, -c, "echo the table is locked; sleep 3600"]
