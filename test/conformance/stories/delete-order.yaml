name: delete-order
about: >-
  Objects are not deleted in the order in which they are applied. A wave of deletions starts only when all objects of
  the previous waves no longer exist.
steps:
- do: applied as base, middle, top; to be deleted as base, top, middle
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: base, annotations: {terraform-provider-component/apply-order: "-1", terraform-provider-component/delete-order: "-1"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: middle, annotations: {terraform-provider-component/delete-order: "7"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: top, annotations: {terraform-provider-component/apply-order: "1"}}
  expect:
    order: [ConfigMap/base appears, ConfigMap/middle appears, ConfigMap/top appears]
- do: base has a finalizer of another tool, which removes it when base is terminating; delete the component
  others:
  - edit: ConfigMap/base
    patch: {metadata: {finalizers: [GROUP/hold]}}
  delete: [c]
  meanwhile:
  - when: ConfigMap/base is terminating
    others:
    - edit: ConfigMap/base
      patch: {metadata: {finalizers: null}}
  expect:
    objects: {}
    order: [ConfigMap/base is terminating, ConfigMap/base goes, ConfigMap/top goes, ConfigMap/middle goes]
