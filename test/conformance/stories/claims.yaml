name: claims
about: >-
  A storage class can bind a PersistentVolumeClaim only when the first pod uses it. Such a claim does not delay its
  wave. The apply waits for all other claims until they are bound.
steps:
- do: a claim that binds late, and in a later wave the pods that use it
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: late}
        spec: {storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: early}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d, annotations: {terraform-provider-component/apply-order: "1"}}
        spec:
          selector: {matchLabels: {app: d}}
          template:
            metadata: {labels: {app: d}}
            spec:
              containers: [{name: main, image: "example.invalid/d:1", volumeMounts: [{name: data, mountPath: /data}]}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: late}}]
  expect:
    objects:
      PersistentVolumeClaim/late: {owner: c, fields: {status.phase: Bound}}
      PersistentVolumeClaim/early: {owner: c, fields: {status.phase: Bound}}
      Deployment/d: {owner: c}
    order:
    - [PersistentVolumeClaim/late appears, PersistentVolumeClaim/early appears]
    - Deployment/d appears
- do: delete the component
  delete: [c]
  expect:
    objects: {}
- do: a claim that no pod uses, of a class that binds immediately and does not exist
  components:
    c:
      ready_timeout: 2s
      manifests: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: never}
        spec: {storageClassName: NAMESPACE-none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  expect:
    components: {c: {error: [PersistentVolumeClaim/NAMESPACE/never, not ready]}}
