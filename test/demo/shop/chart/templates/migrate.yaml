apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    terraform-provider-component/apply-order: "-1" # before all other objects
    terraform-provider-component/purge-order: "-1" # deleted when it has completed
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: registry.k8s.io/e2e-test-images/busybox:1.29-4
          command: [echo, "migrate to {{ .Values.release }}"]
