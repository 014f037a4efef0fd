name: suspend
about: >-
  A suspended component is not changed: nothing is applied or pruned, and the plan lists the pending changes. The
  component can be deleted.
steps:
- do: install
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "1"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: leaves}
- do: suspend it
  components:
    c: {suspend: true}
  expect:
    components: {c: {status: Suspended, inventory: {ConfigMap/x: Ready, ConfigMap/leaves: Ready}}}
    objects:
      ConfigMap/x: {owner: c, uid: same, written: false}
      ConfigMap/leaves: {owner: c, uid: same, written: false}
- do: the manifests change in every way
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: comes}
  expect:
    components:
      c:
        status: Suspended
        warnings: [suspended, ConfigMap/NAMESPACE/x, ConfigMap/NAMESPACE/comes, ConfigMap/NAMESPACE/leaves]
    objects:
      ConfigMap/x: {owner: c, uid: same, written: false, data: {k: "1"}}
      ConfigMap/leaves: {owner: c, uid: same, written: false}
    order: []
- do: resume it
  components:
    c: {suspend: false}
  expect:
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true, data: {k: "2"}}
      ConfigMap/comes: {owner: c}
    order: [ConfigMap/comes appears, ConfigMap/leaves goes]
- do: suspend it again
  components:
    c: {suspend: true}
  expect:
    components: {c: {status: Suspended}}
- do: delete it while it is suspended
  delete: [c]
  expect:
    objects: {}
    order: [[ConfigMap/comes goes, ConfigMap/x goes]]
