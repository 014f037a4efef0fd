apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    terraform-provider-component/apply-order: "-1"
    # Kubernetes cannot change the pods of a Job, so a new image needs a new Job.
    terraform-provider-component/update-policy: recreate
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ .Values.image | quote }}
          command: [echo, migrated] # stands in for your migration
          envFrom:
            - secretRef:
                name: database
