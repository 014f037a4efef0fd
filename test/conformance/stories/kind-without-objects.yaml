name: kind-without-objects
about: >-
  Some kinds are only questions to the API server, which does not store their objects. They are refused.
steps:
- do: a review
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        ---
        apiVersion: authorization.k8s.io/v1
        kind: SelfSubjectAccessReview
        metadata: {name: may-i}
        spec: {resourceAttributes: {verb: get, resource: pods}}
        ---
        apiVersion: v1
        kind: Binding
        metadata: {name: b}
        target: {kind: Node, name: node-1}
  expect:
    components: {c: {refused: [SelfSubjectAccessReview.authorization.k8s.io/, the verbs, Binding/NAMESPACE/b]}}
    objects: {}
