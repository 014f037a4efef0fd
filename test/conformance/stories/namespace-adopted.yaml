name: namespace-adopted
about: >-
  An adopted namespace or claim stays when the component is deleted, unless its own annotation says delete.
before: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: NAMESPACE-kept}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: kept}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: given}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: adopted}
steps:
- do: adopt them
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: Namespace
        metadata: {name: NAMESPACE-kept}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: kept}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: given, annotations: {terraform-provider-component/delete-policy: delete}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: adopted}
  expect:
    objects:
      Namespace/NAMESPACE-kept: {owner: c, uid: same}
      PersistentVolumeClaim/kept: {owner: c, uid: same}
      PersistentVolumeClaim/given: {owner: c, uid: same}
      ConfigMap/adopted: {owner: c, uid: same}
- do: delete the component
  delete: [c]
  expect:
    objects:
      Namespace/NAMESPACE-kept: {owner: none, uid: same, written: true}
      PersistentVolumeClaim/kept: {owner: none, uid: same, written: true}
