name: dependency-circle
about: >-
  Two new components that depend on each other are refused as soon as both are known. They can be deleted.
steps:
- do: both at once
  components:
    left:
      dependencies: [NAMESPACE/right]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
    right:
      dependencies: [NAMESPACE/left]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: right}
  expect:
    components:
      left: {refused: [depends on itself], error: [NAMESPACE/left -> NAMESPACE/right -> NAMESPACE/left]}
      right: {refused: [depends on itself], error: [NAMESPACE/right -> NAMESPACE/left -> NAMESPACE/right]}
    objects: {}
- do: delete both
  delete: [left, right]
  expect:
    objects: {}
