name: record-lost
about: >-
  Somebody has deleted the record. Terraform's private state replaces it, so an object that leaves the component is
  still pruned.
steps:
- do: install
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y}
- do: the record no longer exists, and y leaves the component
  others:
  - {delete: Secret/component.c}
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
  expect:
    components: {c: {plan: 1 to delete, inventory: {ConfigMap/x: Ready}}}
    objects:
      ConfigMap/x: {owner: c, uid: same}
    order: [ConfigMap/y goes]
