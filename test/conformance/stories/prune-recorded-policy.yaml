name: prune-recorded-policy
about: >-
  When an object leaves the manifests, the delete policy and delete order of its last apply count. It is deleted after
  all remaining objects are ready.
steps:
- do: three objects, kept by the component's policy
  components:
    c:
      delete_policy: Orphan
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: first, annotations: {terraform-provider-component/delete-order: "-3"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: second}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: third, annotations: {terraform-provider-component/delete-policy: orphan, terraform-provider-component/delete-order: "9"}}
- do: the component says Delete from now on; second and third leave in the same step, last applied with Orphan
  components:
    c:
      delete_policy: Delete
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: first, annotations: {terraform-provider-component/delete-order: "-3"}}
  expect:
    objects:
      ConfigMap/first: {owner: c, uid: same}
      ConfigMap/second: {owner: none, uid: same, written: true}
      ConfigMap/third: {owner: none, uid: same, written: true}
    order: []
- do: first was applied with Delete; it leaves while a slow object is created
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: slow}
        spec:
          selector: {matchLabels: {app: slow}}
          template:
            metadata: {labels: {app: slow}, annotations: {cluster.test/ready-after: 1s}}
            spec: {containers: [{name: main, image: "example.invalid/slow:1"}]}
  expect:
    objects:
      Deployment/slow: {owner: c}
      ConfigMap/second: {owner: none}
      ConfigMap/third: {owner: none}
    order: [Deployment/slow appears, Deployment/slow is ready, ConfigMap/first goes]
