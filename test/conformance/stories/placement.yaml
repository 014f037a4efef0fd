name: placement
about: >-
  Objects without a namespace get the target namespace. Cluster-scoped objects lose theirs. The owner and the digest
  in a manifest are ignored, and stringData becomes data.
steps:
- do: everything that is normalised
  components:
    c:
      target_namespace: NAMESPACE-target
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
          creationTimestamp: null
          labels: {terraform-provider-component/owner-id: forged}
          annotations: {terraform-provider-component/owner-id: forged, terraform-provider-component/digest: forged}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: named, namespace: NAMESPACE}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: s}
        stringData: {password: open}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: NAMESPACE-role, namespace: somewhere}
        rules: []
  expect:
    objects:
      ConfigMap/NAMESPACE-target/x: {owner: c}
      ConfigMap/named: {owner: c}
      Secret/NAMESPACE-target/s: {owner: c, data: {password: b3Blbg==}}
      ClusterRole/NAMESPACE-role: {owner: c}
- do: another target namespace; the objects are created there, and deleted in the previous one
  components:
    c: {target_namespace: NAMESPACE-new}
  expect:
    objects:
      ConfigMap/NAMESPACE-target/x: {gone: true}
      Secret/NAMESPACE-target/s: {gone: true}
      ConfigMap/NAMESPACE-new/x: {owner: c}
      Secret/NAMESPACE-new/s: {owner: c}
      ConfigMap/named: {owner: c, uid: same, written: false}
      ClusterRole/NAMESPACE-role: {owner: c, uid: same, written: false}
    order:
    - [ConfigMap/NAMESPACE-new/x appears, Secret/NAMESPACE-new/s appears]
    - [ConfigMap/NAMESPACE-target/x goes, Secret/NAMESPACE-target/s goes]
- do: delete
  delete: [c]
  expect:
    objects:
      ClusterRole/NAMESPACE-role: {gone: true}
      ConfigMap/NAMESPACE-new/x: {gone: true}
