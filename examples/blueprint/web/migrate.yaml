apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    terraform-provider-component/apply-order: "-1"
    terraform-provider-component/update-policy: recreate
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: busybox:1.37
          command: [echo, "migrate to {{ .release }}"]
