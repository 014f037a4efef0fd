name: purge-job
about: >-
  A Job with a purge-order is deleted at the end of its wave, when all objects so far are ready. The inventory then
  shows it as Completed. It runs again only when its manifest changes.
steps:
- do: Job init with purge-order 3, for which there is no wave, and ConfigMaps in the waves 0 and 5
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init, annotations: {terraform-provider-component/purge-order: "3"}}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:1"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: early}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: late, annotations: {terraform-provider-component/apply-order: "5"}}
        data: {k: "1"}
  expect:
    components: {c: {inventory: {Job/init: Completed, ConfigMap/early: Ready, ConfigMap/late: Ready}}}
    objects:
      ConfigMap/early: {owner: c}
      ConfigMap/late: {owner: c}
    order:
    - [Job/init appears, ConfigMap/early appears]
    - Job/init is ready
    - Job/init goes
    - ConfigMap/late appears
- do: something else changes
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init, annotations: {terraform-provider-component/purge-order: "3"}}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:1"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: late, annotations: {terraform-provider-component/apply-order: "5"}}
        data: {k: "2"}
  expect:
    components: {c: {inventory: {Job/init: Completed, ConfigMap/late: Ready}}}
    objects:
      ConfigMap/late: {owner: c, uid: same, written: true}
    order: [ConfigMap/early goes]
- do: the Job changes
  components:
    c:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init, annotations: {terraform-provider-component/purge-order: "3"}}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/init:2"}]}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: late, annotations: {terraform-provider-component/apply-order: "5"}}
        data: {k: "2"}
  expect:
    components: {c: {inventory: {Job/init: Completed, ConfigMap/late: Ready}}}
    order:
    - Job/init appears
    - Job/init is ready
    - Job/init goes
- do: delete the component
  delete: [c]
  expect: {objects: {}, order: [ConfigMap/late goes]}
