name: orphan-policies
about: >-
  The story covers each delete policy, for objects that leave the manifests and for objects that exist until the
  component is deleted. The policy of the component applies to objects without one.
steps:
- do: two objects for each policy; the component says Orphan
  components:
    c:
      delete_policy: Orphan
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: delete-dropped, annotations: {terraform-provider-component/delete-policy: delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: delete-stays, annotations: {terraform-provider-component/delete-policy: delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-dropped, annotations: {terraform-provider-component/delete-policy: orphan}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-stays, annotations: {terraform-provider-component/delete-policy: orphan}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-apply-dropped, annotations: {terraform-provider-component/delete-policy: orphan-on-apply}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-apply-stays, annotations: {terraform-provider-component/delete-policy: orphan-on-apply}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-delete-dropped, annotations: {terraform-provider-component/delete-policy: orphan-on-delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-delete-stays, annotations: {terraform-provider-component/delete-policy: orphan-on-delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: default-dropped}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: default-stays}
- do: half of them leaves the manifests
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: delete-stays, annotations: {terraform-provider-component/delete-policy: delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-stays, annotations: {terraform-provider-component/delete-policy: orphan}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-apply-stays, annotations: {terraform-provider-component/delete-policy: orphan-on-apply}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-on-delete-stays, annotations: {terraform-provider-component/delete-policy: orphan-on-delete}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: default-stays}
  expect:
    components:
      c:
        inventory: {ConfigMap/delete-stays: Ready, ConfigMap/orphan-stays: Ready, ConfigMap/orphan-on-apply-stays: Ready, ConfigMap/orphan-on-delete-stays: Ready, ConfigMap/default-stays: Ready}
    objects:
      ConfigMap/orphan-dropped: {owner: none, uid: same, written: true}
      ConfigMap/orphan-on-apply-dropped: {owner: none, uid: same, written: true}
      ConfigMap/default-dropped: {owner: none, uid: same, written: true}
      ConfigMap/delete-stays: {owner: c, uid: same, written: false}
      ConfigMap/orphan-stays: {owner: c, uid: same, written: false}
      ConfigMap/orphan-on-apply-stays: {owner: c, uid: same, written: false}
      ConfigMap/orphan-on-delete-stays: {owner: c, uid: same, written: false}
      ConfigMap/default-stays: {owner: c, uid: same, written: false}
    order:
    - [ConfigMap/delete-dropped goes, ConfigMap/orphan-on-delete-dropped goes]
- do: the component is deleted
  delete: [c]
  expect:
    objects:
      ConfigMap/orphan-dropped: {uid: same, written: false}
      ConfigMap/orphan-on-apply-dropped: {uid: same, written: false}
      ConfigMap/default-dropped: {uid: same, written: false}
      ConfigMap/orphan-stays: {owner: none, uid: same, written: true}
      ConfigMap/orphan-on-delete-stays: {owner: none, uid: same, written: true}
      ConfigMap/default-stays: {owner: none, uid: same, written: true}
    order:
    - [ConfigMap/delete-stays goes, ConfigMap/orphan-on-apply-stays goes]
- do: a component of another name adopts what was left behind
  components:
    heir:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: orphan-stays}
  expect:
    components: {heir: {warnings: [ConfigMap/NAMESPACE/orphan-stays]}}
    objects:
      ConfigMap/orphan-stays: {owner: heir, uid: same, written: true}
      ConfigMap/orphan-dropped: {owner: none}
      ConfigMap/orphan-on-apply-dropped: {owner: none}
      ConfigMap/default-dropped: {owner: none}
      ConfigMap/orphan-on-delete-stays: {owner: none}
      ConfigMap/default-stays: {owner: none}
