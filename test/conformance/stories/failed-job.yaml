name: failed-job
about: >-
  A failed Job ends the apply immediately, with the reason and the logs of its pods. The later wave does not start.
  The next apply continues where this one has stopped.
steps:
- do: the migration fails
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: migration, annotations: {terraform-provider-component/update-policy: recreate}}
        spec:
          backoffLimit: 0
          template:
            metadata: {annotations: {cluster.test/fail: exit}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/migration:1"}]}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: after, annotations: {terraform-provider-component/apply-order: "1"}}
  expect:
    components: {c: {status: Error, error: [failed after, Job.batch/NAMESPACE/migration, BackoffLimitExceeded, exit code 1, not applied yet]}}
    objects:
      Job/migration: {owner: c}
- do: the migration is repaired
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: migration, annotations: {terraform-provider-component/update-policy: recreate}}
        spec:
          backoffLimit: 0
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/migration:2"}]}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: after, annotations: {terraform-provider-component/apply-order: "1"}}
  expect:
    objects:
      Job/migration: {owner: c, uid: new}
      ConfigMap/after: {owner: c}
    order: [Job/migration goes, Job/migration appears, Job/migration is ready, ConfigMap/after appears]
