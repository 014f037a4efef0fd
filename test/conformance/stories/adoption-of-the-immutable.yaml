name: adoption-of-the-immutable
about: >-
  An immutable field that kubectl has set prevents an adoption. The plan refuses it.
before: |
  apiVersion: v1
  kind: Secret
  metadata: {name: s}
  type: example.org/special
  data: {a: YQ==}
steps:
- do: the same Secret without the type
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: Secret
        metadata: {name: s}
        data: {a: YQ==}
  expect:
    components: {c: {refused: [Secret/NAMESPACE/s, type]}}
    objects:
      Secret/s: {owner: none, uid: same, written: false}
