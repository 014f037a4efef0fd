name: refused-together
about: >-
  All problems are refused at once, and nothing is written. The problems are unreadable manifests, unknown values of
  annotations, contradictory orders, duplicates, unknown kinds, objects of others, and objects that the API server
  rejects.
before: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: unowned}
steps:
- do: one of each
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {generateName: nameless-}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: annotated, annotations: {terraform-provider-component/update-policy: sometimes, terraform-provider-component/apply-order: soon}}
        ---
        apiVersion: v1
        kind: Namespace
        metadata: {name: NAMESPACE-late, annotations: {terraform-provider-component/apply-order: "5"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: early, namespace: NAMESPACE-late}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: twice, labels: {copy: first}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: twice}
        ---
        apiVersion: apps/v1
        kind: Deploymnet
        metadata: {name: misspelt}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: unowned, annotations: {terraform-provider-component/adoption-policy: never}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: rejected}
        spec: {ports: [{port: 80, targetPort: "8080"}]}
        ---
        kind: [
  expect:
    components:
      c:
        refused:
        - metadata.generateName is not supported
        - '"sometimes" is not one of'
        - '"soon" is not a whole number'
        - its apply-order 0 is lower
        - "ConfigMap/twice, from"
        - Deploymnet
        - ConfigMap/NAMESPACE/unowned
        - is not managed by any component
        - targetPort
        - document 10
    objects:
      ConfigMap/unowned: {owner: none}
    order: []
