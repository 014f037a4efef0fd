name: reconcile-on-component-change
about: >-
  With on-object-or-component-change, an object is also applied again when only the component changes. That removes
  additions made with kubectl, although they are no drift from the manifest. A purged one-shot object runs again.
steps:
- do: x is applied again at each change of the component, default is not
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, annotations: {terraform-provider-component/reconcile-policy: on-object-or-component-change}}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: default}
        data: {k: v}
        ---
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
          annotations:
            terraform-provider-component/reconcile-policy: on-object-or-component-change
            terraform-provider-component/purge-order: "0"
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/migrate:1"}]}}}
- do: somebody adds a key to both, and the component changes
  others:
  - edit: ConfigMap/x
    patch: {data: {added: "1"}}
  - edit: ConfigMap/default
    patch: {data: {added: "1"}}
  components:
    c: {values: {level: 1}}
  expect:
    components: {c: {plan: 2 to run again}}
    objects:
      ConfigMap/x: {owner: c, uid: same, data: {k: v}}
      ConfigMap/default: {owner: c, uid: same, data: {k: v, added: "1"}}
    order:
    - Job/migrate appears
    - Job/migrate is ready
    - Job/migrate goes
- do: somebody adds a key again, and the component does not change
  others:
  - edit: ConfigMap/x
    patch: {data: {added: "1"}}
  components:
    c: {values: {level: 1}}
  expect:
    components: {c: {plan: nothing to change}}
    objects:
      ConfigMap/x: {owner: c, uid: same, data: {k: v, added: "1"}}
      ConfigMap/default: {owner: c, uid: same, written: false}
