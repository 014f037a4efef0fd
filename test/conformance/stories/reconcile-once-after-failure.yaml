name: reconcile-once-after-failure
about: >-
  The policy once counts only after the object was ready. A one-shot Job that has failed runs again, and a completed
  one does not.
steps:
- do: a Job that fails
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: setup
          annotations:
            terraform-provider-component/reconcile-policy: once
            terraform-provider-component/update-policy: recreate
        spec:
          backoffLimit: 0
          template:
            metadata: {annotations: {cluster.test/fail: exit}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/setup:1"}]}
  expect:
    components: {c: {error: [Job.batch/NAMESPACE/setup, failed]}}
- do: the same Job, repaired
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: setup
          annotations:
            terraform-provider-component/reconcile-policy: once
            terraform-provider-component/update-policy: recreate
        spec:
          backoffLimit: 0
          template:
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/setup:2"}]}
  expect:
    components: {c: {inventory: {Job/setup: Ready}}}
    objects:
      Job/setup: {owner: c, uid: new}
- do: another image, after it was ready once
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: setup
          annotations:
            terraform-provider-component/reconcile-policy: once
            terraform-provider-component/update-policy: recreate
        spec:
          backoffLimit: 0
          template:
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/setup:3"}]}
  expect:
    objects:
      Job/setup: {owner: c, uid: same, written: false}
