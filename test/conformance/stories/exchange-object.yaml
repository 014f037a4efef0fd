name: exchange-object
about: >-
  Two components exchange an object. It is neither created twice nor deleted in between, because the component that
  loses the object leaves it alone.
steps:
- do: left has x, right has something else
  components:
    left:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: left}
    right:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: right}
- do: right also contains x, and is refused
  components:
    right:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: right}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: right}
  expect:
    components: {right: {refused: [ConfigMap/NAMESPACE/x, component NAMESPACE/left]}}
    objects:
      ConfigMap/left: {owner: left, uid: same, written: false}
      ConfigMap/right: {owner: right, uid: same, written: false}
      ConfigMap/x: {owner: left, uid: same, written: false}
- do: right takes x over (adoption-policy always)
  components:
    right: {adoption_policy: Always}
  expect:
    components: {right: {warnings: [ConfigMap/NAMESPACE/x, NAMESPACE/left]}}
    objects:
      ConfigMap/left: {owner: left}
      ConfigMap/right: {owner: right}
      ConfigMap/x: {owner: right, uid: same, written: true, data: {k: right}}
- do: left no longer has x in its manifests; it forgets x and leaves it alone
  components:
    left:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
  expect:
    components: {left: {plan: 1 to forget, inventory: {ConfigMap/left: Ready}, warnings: [no longer belongs to component, ConfigMap/NAMESPACE/x, component NAMESPACE/right]}}
    objects:
      ConfigMap/left: {owner: left, uid: same, written: false}
      ConfigMap/right: {owner: right, uid: same, written: false}
      ConfigMap/x: {owner: right, uid: same, written: false}
- do: right gets an orphan policy for x
  components:
    right:
      delete_policy: Orphan
- do: right drops x
  components:
    right:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: right}
  expect:
    objects:
      ConfigMap/left: {owner: left}
      ConfigMap/right: {owner: right}
      ConfigMap/x: {owner: none, uid: same, written: true}
- do: x has no owner any more, and left adopts it
  components:
    left:
      adoption_policy: IfUnowned
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: left}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: left}
  expect:
    objects:
      ConfigMap/left: {owner: left, uid: same, written: false}
      ConfigMap/right: {owner: right}
      ConfigMap/x: {owner: left, uid: same, written: true, data: {k: left}}
- do: both are deleted at the same time
  delete: [left, right]
  expect:
    objects:
      ConfigMap/right: {owner: none, uid: same}
    order:
    - [ConfigMap/left goes, ConfigMap/x goes]
