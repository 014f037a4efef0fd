name: owner-lost
about: >-
  Somebody removes the owner label of an object. If that object leaves the component, or the component is deleted, the
  object stays, and a warning names it. While it is in the manifests, it is adopted again.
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
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: z}
- do: x and y lose their labels, and x leaves the component
  others:
  - {edit: ConfigMap/x, patch: {metadata: {labels: {terraform-provider-component/owner-id: null}}}}
  - {edit: ConfigMap/y, patch: {metadata: {labels: {terraform-provider-component/owner-id: null}}}}
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: z}
  expect:
    components:
      c:
        warnings: [1 object no longer belongs to component NAMESPACE/c, ConfigMap/NAMESPACE/x   it has no owner, ConfigMap/NAMESPACE/y]
        inventory: {ConfigMap/y: Ready, ConfigMap/z: Ready}
    objects:
      ConfigMap/x: {uid: same, fields: {metadata.labels: null}}
      ConfigMap/y: {owner: c, uid: same, data: {k: v}}
      ConfigMap/z: {owner: c, uid: same, written: false}
- do: z loses its label, and the component is deleted
  others:
  - {edit: ConfigMap/z, patch: {metadata: {labels: {terraform-provider-component/owner-id: somebody}}}}
  delete: [c]
  expect:
    components: {c: {warnings: [no longer belongs to component, "ConfigMap/NAMESPACE/z   it is owned by another owner (label value somebody)"]}}
    objects:
      ConfigMap/x: {uid: same, written: false}
      ConfigMap/z: {uid: same, fields: {metadata.labels: {terraform-provider-component/owner-id: somebody}}}
    order: [ConfigMap/y goes]
