name: record-is-no-object
about: >-
  The records of components cannot be in manifests.
steps:
- do: install one
  components:
    one:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
- do: another component contains the record of the first, and its own
  components:
    two:
      adoption_policy: Always
      manifests: |
        apiVersion: v1
        kind: Secret
        metadata: {name: component.one}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: component.two}
  expect:
    components: {two: {refused: [Secret/NAMESPACE/component.one, it is the record of a component, Secret/NAMESPACE/component.two, the record of the component itself]}}
    objects:
      ConfigMap/x: {owner: one, uid: same, written: false}
