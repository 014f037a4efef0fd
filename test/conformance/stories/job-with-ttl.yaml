name: job-with-ttl
about: >-
  Kubernetes deletes a completed Job with ttlSecondsAfterFinished. The Job is then Completed, which is no drift. It
  runs again only when its manifest changes.
steps:
- do: a Job that Kubernetes deletes a second after it has finished
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init}
        spec: {ttlSecondsAfterFinished: 1, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:1"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "1"}
  expect:
    components: {c: {inventory: {Job/init: Ready, ConfigMap/x: Ready}}}
- do: the Job no longer exists when something else changes
  others:
  - {until: Job/init, gone: true}
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init}
        spec: {ttlSecondsAfterFinished: 1, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:1"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  expect:
    components: {c: {plan: 1 to update, inventory: {Job/init: Completed, ConfigMap/x: Ready}}}
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true}
- do: the Job changes, and stays longer
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init}
        spec: {ttlSecondsAfterFinished: 3600, template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:2"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  expect:
    components: {c: {plan: 1 to update}}
    order:
    - Job/init appears
    - Job/init is ready
- do: delete the component
  delete: [c]
  expect: {objects: {}, order: [[Job/init goes, ConfigMap/x goes]]}
