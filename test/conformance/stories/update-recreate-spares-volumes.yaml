name: update-recreate-spares-volumes
about: >-
  The update policy Recreate of a component does not apply to a PersistentVolumeClaim, because its data would be lost.
  The annotation of the claim itself does, once its delete policy allows that.
steps:
- do: a claim and a ConfigMap, update_policy Recreate
  components:
    c:
      update_policy: Recreate
      manifests: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: disk, labels: {level: "1"}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, labels: {level: "1"}}
- do: change a label of both
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: disk, labels: {level: "2"}, annotations: {terraform-provider-component/delete-policy: delete}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, labels: {level: "2"}}
  expect:
    objects:
      PersistentVolumeClaim/disk: {owner: c, uid: same, written: true, fields: {metadata.labels.level: "2"}}
      ConfigMap/x: {owner: c, uid: new, fields: {metadata.labels.level: "2"}}
- do: the claim itself says recreate
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: disk, labels: {level: "3"}, annotations: {terraform-provider-component/update-policy: recreate}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, labels: {level: "2"}}
  expect:
    objects:
      PersistentVolumeClaim/disk: {owner: c, uid: new, fields: {metadata.labels.level: "3"}}
      ConfigMap/x: {owner: c, uid: same, written: false}
