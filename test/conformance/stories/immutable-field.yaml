name: immutable-field
about: >-
  The plan refuses the change of an immutable field, and names the policy that allows it. With the policy recreate, a
  failed Job is recreated even if its manifest is unchanged.
steps:
- do: a Job
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: job}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/job:1"}]}}}
- do: another image
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: job}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/job:2"}]}}}
  expect:
    components: {c: {refused: [Job.batch/NAMESPACE/job, spec.template, recreate]}}
    objects:
      Job/job: {owner: c, uid: same, written: false}
- do: the component says Recreate, and the new Job fails
  components:
    c:
      update_policy: Recreate
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: job}
        spec:
          backoffLimit: 0
          template:
            metadata: {annotations: {cluster.test/fail: exit}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/job:2"}]}
  expect:
    components: {c: {error: [failed after, Job.batch/NAMESPACE/job]}}
    objects:
      Job/job: {owner: c, uid: new}
    order: [Job/job goes, Job/job appears]
- do: apply once more, nothing changed
  components:
    c: {}
  expect:
    components: {c: {error: [failed after, Job.batch/NAMESPACE/job]}}
    objects:
      Job/job: {owner: c, uid: new}
    order: [Job/job goes, Job/job appears]
