name: purge-job-failed
about: >-
  A failed Job is not purged, so that somebody can examine it. The later wave does not start.
steps:
- do: Job init fails
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init, annotations: {terraform-provider-component/purge-order: "0"}}
        spec:
          backoffLimit: 0
          template:
            metadata: {annotations: {cluster.test/fail: exit}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:1"}]}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: late, annotations: {terraform-provider-component/apply-order: "5"}}
  expect:
    components: {c: {status: Error, error: [failed after, Job.batch/NAMESPACE/init]}}
    objects:
      Job/init: {owner: c}
