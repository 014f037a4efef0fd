name: namespace-owned
about: >-
  A component owns a namespace. Objects of others in the namespace block the deletion of the component. Without them,
  the namespace is deleted last.
steps:
- do: a namespace with content, the content first in the file
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, namespace: NAMESPACE-own}
        ---
        apiVersion: v1
        kind: Namespace
        metadata: {name: NAMESPACE-own, annotations: {terraform-provider-component/delete-policy: delete}}
  expect:
    components: {c: {inventory: {Namespace/NAMESPACE-own: Ready, ConfigMap/NAMESPACE-own/x: Ready}}}
    order: [Namespace/NAMESPACE-own appears, ConfigMap/NAMESPACE-own/x appears]
- do: somebody creates an object in it; delete the component
  others:
  - create: "{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs, namespace: NAMESPACE-own}}"
  delete: [c]
  expect:
    components: {c: {error: [NAMESPACE-own, theirs, Nothing was deleted]}}
    objects:
      Namespace/NAMESPACE-own: {owner: c, uid: same, written: false}
      ConfigMap/NAMESPACE-own/x: {owner: c, uid: same, written: false}
      ConfigMap/NAMESPACE-own/theirs: {owner: none}
- do: dropping only the namespace is refused, because it has content
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, namespace: NAMESPACE-own}
  expect:
    components: {c: {refused: [NAMESPACE-own, theirs]}}
- do: that object is deleted; delete the component
  others:
  - delete: ConfigMap/NAMESPACE-own/theirs
  delete: [c]
  expect:
    objects:
      Namespace/NAMESPACE-own: {gone: true}
      ConfigMap/NAMESPACE-own/x: {gone: true}
    order:
    - ConfigMap/NAMESPACE-own/x goes
    - Namespace/NAMESPACE-own is terminating
    - Namespace/NAMESPACE-own goes
