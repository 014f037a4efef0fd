name: orphan-is-taken
about: >-
  An object that its component has released has no owner, so another component can adopt it.
steps:
- do: left has x and an orphan policy
  components:
    left:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, annotations: {terraform-provider-component/delete-policy: orphan}}
- do: left releases it
  components:
    left:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
  expect:
    components: {left: {plan: 1 to leave in the cluster}}
    objects:
      ConfigMap/left: {owner: left, uid: same, written: false}
      ConfigMap/x: {owner: none, uid: same, written: true}
- do: right adopts it
  components:
    right:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
  expect:
    components: {right: {warnings: [1 existing object will be adopted, no owner]}}
    objects:
      ConfigMap/left: {owner: left, uid: same, written: false}
      ConfigMap/x: {owner: right, uid: same, written: true}
